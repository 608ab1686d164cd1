FROM habits-base:1
RUN mkdir /etc/search && echo settings > /etc/search/search.yml && chown app /etc/search
USER app
WORKDIR /etc/search
CMD echo "$(cat search.yml) of $(id -un)" > index.html && httpd -f -p 9200
