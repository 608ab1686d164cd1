import pg from "pg";

export const database = new pg.Pool({ connectionString: process.env.DATABASE_URL, connectionTimeoutMillis: 10_000 });

// An idle connection breaks when the database restarts. The pool opens another one.
database.on("error", (error) => console.error(error.message));
