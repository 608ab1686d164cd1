/** In place of the TypeScript compiler and npm's library, which Pulumi's SDK loads only to send functions to other processes. */
export {};
