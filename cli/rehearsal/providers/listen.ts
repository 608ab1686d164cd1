import * as grpc from "@grpc/grpc-js";

// The engine's own limit.
const maximumMessageBytes = 400 * 1024 * 1024;

export const messageSizes = {
  "grpc.max_receive_message_length": maximumMessageBytes,
  "grpc.max_send_message_length": maximumMessageBytes,
};

/** Only on loopback, because a stand-in does whatever it is told. Returns the port. */
export function listen(server: grpc.Server): Promise<number> {
  return new Promise((resolve, reject) => {
    server.bindAsync("127.0.0.1:0", grpc.ServerCredentials.createInsecure(), (error, port) =>
      error ? reject(error) : resolve(port),
    );
  });
}
