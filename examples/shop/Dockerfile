# omega-platform build builds it for each service, from the repository's root.
FROM node:22-slim AS build
WORKDIR /build
COPY package.json package-lock.json ./
COPY policies/package.json policies/
COPY runtime/package.json runtime/
RUN npm ci --ignore-scripts
COPY . .
RUN npm run event-schemas -- shop event-schemas
ARG SERVICE
RUN npx esbuild examples/shop/$SERVICE/index.ts --bundle --platform=node --external:pg-native --outfile=service.js

FROM node:22-slim
WORKDIR /service
COPY --from=build /build/event-schemas event-schemas
COPY --from=build /build/service.js .
USER 65532
CMD ["node", "service.js"]
