FROM habits-base:1
EXPOSE 3000
CMD chown -R app:app /data && exec start-stop-daemon -S -c app -n forge -a /bin/sh -- -c 'id -un > /data/index.html && httpd -f -p 3000 -h /data'
