# yaml-language-server: $schema=../../stacks/stack-file.schema.json
# Online Boutique 0.10.6: ten services that speak gRPC, their web site, and a load generator.
config:
  omega:defaultsVersion: "0.7.1"
  omega:scope: single
  omega:environment: dev
  omega:namespace: boutique
  omega:regions: [{ name: europe }]
  omega:gateway:
    hosts: [shop.example.com]
    sources: [10.0.0.0/8]
  omega:cache: {}
  omega:services:
    - name: frontend
      image: us-central1-docker.pkg.dev/online-boutique-ci/microservices-demo/frontend:v0.10.6
      port: 80
      targetPort: 8080
      resources: { cpu: 100m, memory: 128Mi }
      health: { path: /_healthz }
      routes: [{ path: /, isPublic: true }]
      dependencies:
        - { service: productcatalogservice }
        - { service: currencyservice }
        - { service: cartservice }
        - { service: recommendationservice }
        - { service: shippingservice }
        - { service: checkoutservice }
        - { service: adservice }
      configuration:
        PORT: 8080
        PRODUCT_CATALOG_SERVICE_ADDR: productcatalogservice:3550
        CURRENCY_SERVICE_ADDR: currencyservice:7000
        CART_SERVICE_ADDR: cartservice:7070
        RECOMMENDATION_SERVICE_ADDR: recommendationservice:8080
        SHIPPING_SERVICE_ADDR: shippingservice:50051
        CHECKOUT_SERVICE_ADDR: checkoutservice:5050
        AD_SERVICE_ADDR: adservice:9555
        # The frontend doesn't start without it. The assistant is an option that isn't installed here.
        SHOPPING_ASSISTANT_SERVICE_ADDR: shoppingassistantservice:80
        ENABLE_PROFILER: 0

    - name: adservice
      image: us-central1-docker.pkg.dev/online-boutique-ci/microservices-demo/adservice:v0.10.6
      port: 9555
      protocol: grpc
      resources: { cpu: 200m, memory: 300Mi }
      configuration: { PORT: 9555 }

    - name: currencyservice
      image: us-central1-docker.pkg.dev/online-boutique-ci/microservices-demo/currencyservice:v0.10.6
      port: 7000
      protocol: grpc
      resources: { cpu: 100m, memory: 128Mi }
      configuration: { PORT: 7000, DISABLE_PROFILER: 1 }

    - name: cartservice
      image: us-central1-docker.pkg.dev/online-boutique-ci/microservices-demo/cartservice:v0.10.6
      port: 7070
      protocol: grpc
      resources: { cpu: 200m, memory: 128Mi }
      cache: {}
      configuration:
        # One text with everything in it, as StackExchange.Redis reads it.
        REDIS_ADDR: $(CACHE_HOST):$(CACHE_PORT),user=$(CACHE_USERNAME),password=$(CACHE_PASSWORD),ssl=true
        # Where .NET looks for CAs: the cache's is the platform's own.
        SSL_CERT_FILE: $(CACHE_CA_FILE)

    - name: recommendationservice
      image: us-central1-docker.pkg.dev/online-boutique-ci/microservices-demo/recommendationservice:v0.10.6
      protocol: grpc
      resources: { cpu: 100m, memory: 450Mi }
      dependencies: [{ service: productcatalogservice }]
      configuration: { PORT: 8080, PRODUCT_CATALOG_SERVICE_ADDR: "productcatalogservice:3550", DISABLE_PROFILER: 1 }

    - name: checkoutservice
      image: us-central1-docker.pkg.dev/online-boutique-ci/microservices-demo/checkoutservice:v0.10.6
      port: 5050
      protocol: grpc
      resources: { cpu: 100m, memory: 128Mi }
      dependencies:
        - { service: productcatalogservice }
        - { service: shippingservice }
        - { service: paymentservice }
        - { service: emailservice }
        - { service: currencyservice }
        - { service: cartservice }
      configuration:
        PORT: 5050
        PRODUCT_CATALOG_SERVICE_ADDR: productcatalogservice:3550
        SHIPPING_SERVICE_ADDR: shippingservice:50051
        PAYMENT_SERVICE_ADDR: paymentservice:50051
        EMAIL_SERVICE_ADDR: emailservice:5000
        CURRENCY_SERVICE_ADDR: currencyservice:7000
        CART_SERVICE_ADDR: cartservice:7070

    - name: emailservice
      image: us-central1-docker.pkg.dev/online-boutique-ci/microservices-demo/emailservice:v0.10.6
      port: 5000
      targetPort: 8080
      protocol: grpc
      resources: { cpu: 100m, memory: 128Mi }
      configuration: { PORT: 8080, DISABLE_PROFILER: 1 }

    - name: paymentservice
      image: us-central1-docker.pkg.dev/online-boutique-ci/microservices-demo/paymentservice:v0.10.6
      port: 50051
      protocol: grpc
      resources: { cpu: 100m, memory: 128Mi }
      configuration: { PORT: 50051, DISABLE_PROFILER: 1 }

    - name: shippingservice
      image: us-central1-docker.pkg.dev/online-boutique-ci/microservices-demo/shippingservice:v0.10.6
      port: 50051
      protocol: grpc
      resources: { cpu: 100m, memory: 128Mi }
      configuration: { PORT: 50051, DISABLE_PROFILER: 1 }

    - name: productcatalogservice
      image: us-central1-docker.pkg.dev/online-boutique-ci/microservices-demo/productcatalogservice:v0.10.6
      port: 3550
      protocol: grpc
      resources: { cpu: 100m, memory: 128Mi }
      configuration: { PORT: 3550, DISABLE_PROFILER: 1 }

    - name: loadgenerator
      image: us-central1-docker.pkg.dev/online-boutique-ci/microservices-demo/loadgenerator:v0.10.6
      port: none
      replicas: 1
      resources: { cpu: 300m, memory: 512Mi }
      dependencies: [{ service: frontend }]
      configuration: { FRONTEND_ADDR: "frontend:80", USERS: 10, RATE: 1 }
