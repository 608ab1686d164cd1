FROM node:24-slim
COPY web.js /
CMD ["node", "/web.js"]
