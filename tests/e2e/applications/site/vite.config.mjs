const { CERT_FILE: cert, KEY_FILE: key } = process.env;

export default {
  build: { assetsInlineLimit: 0 },
  preview: {
    allowedHosts: ["www.books.example"],
    cors: false,
    // Browsers ask each time, so each visit reaches the shared cache.
    headers: { "Cache-Control": "public, max-age=0, s-maxage=3600" },
    https: cert && { cert, key },
  },
};
