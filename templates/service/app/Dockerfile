FROM node:24-slim
WORKDIR /app
# The packages come first, so that a changed line doesn't install them again.
COPY package.json package-lock.json ./
RUN npm ci --omit=dev
COPY *.js ./
ENV NODE_ENV=production
USER 65532
CMD ["node", "web.js"]
