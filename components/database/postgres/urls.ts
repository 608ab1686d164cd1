export interface Login {
  host: string;
  port: number;
  database: string;
  username: string;
  password: string;
  /** File with the CA of the server's certificate. */
  caFile: string;
}

/** libpq refuses parameters that it doesn't know, so these are only those that it shares with pgjdbc and node-postgres. */
const place = ({ host, port, database, caFile }: Omit<Login, "username" | "password">): string =>
  `${host}:${port}/${encodeURIComponent(database)}?sslmode=verify-full&sslrootcert=${caFile}`;

/** For libpq, and so for Django and Rails, and for node-postgres and Prisma. */
export const databaseUrl = (login: Login): string =>
  `postgresql://${encodeURIComponent(login.username)}:${encodeURIComponent(login.password)}@${place(login)}`;

export const jdbcUrl = (login: Omit<Login, "username" | "password">): string => `jdbc:postgresql://${place(login)}`;

/** JDBC has no login before the host. */
export const jdbcUrlWithLogin = (login: Login): string =>
  `${jdbcUrl(login)}&user=${encodeURIComponent(login.username)}&password=${encodeURIComponent(login.password)}`;
