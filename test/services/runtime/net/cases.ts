import type * as nodeNet from 'node:net';
import type { AddressInfo, Server, Socket } from 'node:net';

/** The modules that a test case runs on, and its log of `<end> <event>` lines. */
export interface Stage {
  readonly net: typeof nodeNet;
  readonly log: (line: string) => void;
  readonly later: (delayMs: number, action: () => void) => void;
  /** Registers a resource for the test runner to close. */
  readonly opened: (what: Server | Socket) => void;
}

const HOST = '127.0.0.1';
const EVENTS = ['connect', 'ready', 'end', 'finish', 'timeout', 'drain', 'close'];

/** Masks the port number, which differs between runs. */
const formatError = ({
  name,
  message,
  ...rest
}: Error & { code?: string; syscall?: string }): string =>
  `${name} ${rest.code ?? ''} ${rest.syscall ?? ''} "${message.replace(/(?<=127\.0\.0\.1:)\d+/, 'PORT')}"`;

function watch(stage: Stage, end: string, socket: Socket): Socket {
  stage.opened(socket);
  for (const event of EVENTS)
    socket.on(event, (value?: unknown) => {
      stage.log(`${end} ${event}${typeof value === 'boolean' ? ` ${value}` : ''}`);
    });
  socket.on('error', (error) => {
    stage.log(`${end} error ${formatError(error)}`);
  });
  return socket;
}

const portOf = (server: Server): number => (server.address() as AddressInfo).port;

interface Roles {
  readonly server: (socket: Socket, server: Server) => void;
  readonly client: (connect: () => Socket, server: Server) => void;
  readonly halfOpen?: boolean;
}

/** Starts a server and connects a client to it, logging the events of both sockets. */
function between(stage: Stage, { server: serve, client, halfOpen = false }: Roles): void {
  const server = stage.net.createServer({ allowHalfOpen: halfOpen }, (socket) => {
    serve(watch(stage, 'server', socket), server);
  });
  stage.opened(server);
  server.listen(0, HOST, () => {
    client(
      () =>
        watch(
          stage,
          'client',
          stage.net.connect({ port: portOf(server), host: HOST, allowHalfOpen: halfOpen }),
        ),
      server,
    );
  });
}

export const cases: Readonly<Record<string, (stage: Stage) => void>> = {
  'the client sends a request, reads the response and closes': (stage) => {
    between(stage, {
      server: (socket) =>
        socket.on('data', (data) => {
          stage.log(`server reads ${data.toString()}`);
          socket.write('pong');
        }),
      client: (connect) => {
        const socket = connect();
        socket.write('ping');
        socket.on('data', (data) => {
          stage.log(`client reads ${data.toString()}`);
          socket.end();
        });
      },
    });
  },
  'the server closes immediately': (stage) => {
    between(stage, {
      server: (socket) => socket.resume().end('bye'),
      client: (connect) =>
        connect().on('data', (data) => {
          stage.log(`client reads ${data.toString()}`);
        }),
    });
  },
  'a response on a half-closed connection': (stage) => {
    between(stage, {
      halfOpen: true,
      server: (socket) =>
        socket.resume().on('end', () => {
          stage.later(20, () => socket.end('late'));
        }),
      client: (connect) =>
        connect()
          .on('data', (data) => {
            stage.log(`client reads ${data.toString()}`);
          })
          .end('x'),
    });
  },
  'the connection is refused': (stage) => {
    between(stage, {
      server: () => undefined,
      client: (connect, server) => {
        const port = portOf(server);
        server.close(() => {
          watch(stage, 'client', stage.net.connect(port, HOST));
        });
      },
    });
  },
  'destroyed by the server in the middle of a request': (stage) => {
    between(stage, {
      server: (socket) => socket.once('data', () => socket.destroy()),
      client: (connect) => connect().resume().write('x'),
    });
  },
  'destroyed with an error': (stage) => {
    between(stage, {
      server: (socket) => socket.once('data', () => socket.destroy(new Error('enough'))),
      client: (connect) => connect().resume().write('x'),
    });
  },
  'writes to a peer that has closed': (stage) => {
    between(stage, {
      halfOpen: true,
      server: (socket) => socket.destroy(),
      client: (connect) => {
        const socket = connect().resume();
        const write = (left: number): void => {
          socket.write('x', (error) => {
            stage.log(`client wrote ${error?.message ?? 'it'}`);
            if (left > 0)
              stage.later(30, () => {
                write(left - 1);
              });
          });
        };
        socket.on('end', () => {
          write(2);
        });
      },
    });
  },
  'a write after the socket has closed': (stage) => {
    between(stage, {
      server: (socket) => socket.resume().end(),
      client: (connect) => {
        const socket = connect().resume();
        socket.on('close', () => {
          stage.log(`client is ${socket.readyState}, destroyed ${socket.destroyed}`);
          stage.log(`client write ${socket.write('x')}`);
        });
      },
    });
  },
  'a reset in the middle of a response': (stage) => {
    between(stage, {
      server: (socket) =>
        socket.once('data', () => {
          socket.write('half');
          stage.later(20, () => socket.resetAndDestroy());
        }),
      client: (connect) => {
        const socket = connect();
        socket.write('x');
        socket.on('data', (data) => {
          stage.log(`client reads ${data.toString()}`);
        });
      },
    });
  },
  'closed with unread data': (stage) => {
    between(stage, {
      server: (socket) => {
        socket.pause();
        stage.later(20, () => socket.destroy());
      },
      client: (connect) => connect().resume().write(Buffer.alloc(100_000)),
    });
  },
  'an idle timeout': (stage) => {
    between(stage, {
      server: (socket) => socket.resume(),
      client: (connect) => {
        const socket = connect().resume();
        socket.setTimeout(50, () => socket.destroy());
      },
    });
  },
  'writes that postpone the idle timeout': (stage) => {
    between(stage, {
      server: (socket) => socket.resume(),
      client: (connect) => {
        const socket = connect().resume();
        socket.setTimeout(200, () => socket.end());
        const write = (left: number): void => {
          stage.log('client writes');
          socket.write('x');
          // Use the same timers as the socket's timeout, so that a busy machine delays both
          // equally.
          if (left > 0)
            setTimeout(() => {
              write(left - 1);
            }, 40);
        };
        write(3);
      },
    });
  },
  'destroyed while connecting': (stage) => {
    between(stage, {
      server: (socket) => socket.resume(),
      client: (connect) => {
        const socket = connect();
        socket.write('x', (error) => {
          stage.log(`client wrote ${error?.message ?? 'it'}`);
        });
        stage.log(`client connecting ${socket.connecting}, pending ${socket.pending}`);
        socket.destroy();
      },
    });
  },
  'a port in use': (stage) => {
    between(stage, {
      server: () => undefined,
      client: (_, server) => {
        const second = stage.net.createServer();
        second.on('error', (error) => {
          stage.log(`second error ${formatError(error)}, listening ${second.listening}`);
        });
        second.listen(portOf(server), HOST);
      },
    });
  },
  'listening twice': (stage) => {
    between(stage, {
      server: () => undefined,
      client: (_, server) => {
        try {
          server.listen(0, HOST);
        } catch (error) {
          stage.log(`second ${formatError(error as Error)}`);
        }
      },
    });
  },
  'a server that closes waits for its connections': (stage) => {
    between(stage, {
      server: (socket, server) => {
        socket.resume();
        server.close(() => {
          stage.log('listener closed');
        });
        stage.log(`listener listening ${server.listening}`);
        server.close((error) => {
          stage.log(`listener ${error === undefined ? '' : formatError(error)}`);
        });
      },
      client: (connect) => {
        const socket = connect().resume();
        stage.later(30, () => {
          stage.log('listener still has a client');
          socket.end();
        });
      },
    });
  },
  'backpressure from a slow reader': (stage) => {
    const lengthBytes = 10_000_000;
    between(stage, {
      server: (socket) => {
        let count = 0;
        socket.on('data', (data) => {
          count += data.length;
        });
        socket.on('end', () => {
          stage.log(`server read ${count}`);
        });
        socket.pause();
        stage.later(40, () => {
          stage.log('server resumes');
          socket.resume();
        });
      },
      client: (connect) => {
        const socket = connect().resume();
        socket.on('connect', () => {
          stage.log(`client write ${socket.write(Buffer.alloc(lengthBytes))}`);
        });
        stage.later(30, () => {
          stage.log(`client still writes ${socket.writableNeedDrain}`);
        });
        socket.on('drain', () => {
          stage.log(`client wrote ${socket.bytesWritten}`);
          socket.end();
        });
      },
    });
  },
  'several writes in a row': (stage) => {
    between(stage, {
      server: (socket) => {
        let text = '';
        socket.setEncoding('utf8').on('data', (part: string) => {
          text += part;
        });
        socket.on('end', () => {
          stage.log(`server read ${text} ${socket.bytesRead}`);
        });
      },
      client: (connect) => {
        const socket = connect().resume();
        socket.write('a');
        socket.write(Buffer.from('b'));
        socket.write('63', 'hex');
        socket.cork();
        socket.write('d', () => {
          stage.log('client wrote d');
        });
        socket.write('é', 'latin1');
        socket.uncork();
        socket.end('z', () => {
          stage.log(`client finished ${socket.bytesWritten}`);
        });
      },
    });
  },
  'too many connections': (stage) => {
    between(stage, {
      server: (socket, server) => {
        server.maxConnections = 1;
        socket.resume();
      },
      client: (connect, server) => {
        server.on('drop', (data) => {
          stage.log(`listener drops ${data?.remoteFamily ?? ''} ${data?.remoteAddress ?? ''}`);
        });
        connect()
          .resume()
          .on('connect', () => {
            stage.later(20, () => {
              watch(stage, 'second', stage.net.connect(portOf(server), HOST)).resume();
            });
          });
      },
    });
  },
  'names and addresses': (stage) => {
    between(stage, {
      server: (socket, server) => {
        const { remoteAddress, remoteFamily, localAddress, localPort, readyState } = socket;
        stage.log(`server ${remoteAddress} ${remoteFamily} ${localAddress} ${readyState}`);
        stage.log(`server port ${localPort === portOf(server)}`);
        server.getConnections((_, count) => {
          stage.log(`listener has ${count}`);
        });
        socket.resume();
      },
      client: (connect, server) => {
        const socket = connect();
        const logAddresses = (): void => {
          const { remoteAddress, remotePort, remoteFamily, localFamily, readyState } = socket;
          const port = remotePort === undefined ? '' : remotePort === portOf(server);
          stage.log(`client ${remoteAddress} ${port} ${remoteFamily} ${localFamily} ${readyState}`);
          stage.log(`client ${Object.keys(socket.address()).join()}`);
        };
        logAddresses();
        socket.on('connect', () => {
          logAddresses();
          socket.end();
        });
        socket.on('close', logAddresses);
      },
    });
  },
  'a socket that reconnects after closing': (stage) => {
    between(stage, {
      server: (socket) => socket.resume(),
      client: (connect, server) => {
        const socket = connect().resume();
        socket.once('connect', () => socket.end());
        socket.once('close', () => {
          socket.connect(portOf(server), HOST, () => {
            stage.log('client is back');
            socket.end('again');
          });
        });
      },
    });
  },
  'a server with pauseOnConnect': (stage) => {
    const server = stage.net.createServer({ pauseOnConnect: true }, (socket) => {
      watch(stage, 'server', socket).on('data', (data) => {
        stage.log(`server reads ${data.toString()}`);
      });
      stage.later(30, () => {
        stage.log(`server resumes, paused ${socket.isPaused()}`);
        socket.resume();
      });
    });
    stage.opened(server);
    server.listen({ port: 0, host: HOST }, () => {
      watch(stage, 'client', stage.net.connect(portOf(server), HOST)).end('x');
    });
  },
  'invalid ports': (stage) => {
    for (const port of [-1, 65_536, 'x']) {
      try {
        stage.net.connect({ port: port as number, host: HOST });
      } catch (error) {
        stage.log(`client ${(error as Error).name} ${(error as { code?: string }).code}`);
      }
    }
    try {
      new stage.net.Socket().connect({} as never);
    } catch (error) {
      stage.log(`client ${formatError(error as Error)}`);
    }
  },
  'a write before connecting': (stage) => {
    const socket = watch(stage, 'client', new stage.net.Socket());
    stage.log(`client pending ${socket.pending} ${socket.readyState}`);
    stage.log(`client write ${socket.write('x')}`);
  },
};
