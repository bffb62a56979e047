import type * as nodeHttp2 from 'node:http2';
import type { ClientHttp2Session, ClientHttp2Stream, Http2Server, Http2Session } from 'node:http2';
import type * as nodeHttps from 'node:https';
import type * as nodeNet from 'node:net';
import type { AddressInfo } from 'node:net';

import { CERTIFICATE, KEY } from './certificate.ts';

/** The modules that a test case runs on, and its log of `<end> <event>` lines. */
export interface Stage {
  readonly http2: typeof nodeHttp2;
  readonly https: typeof nodeHttps;
  readonly net: typeof nodeNet;
  readonly log: (line: string) => void;
  readonly later: (delayMs: number, action: () => void) => void;
  /** Registers a resource for the test runner to close. */
  readonly opened: (what: { close(): void } | { destroy(): void }) => void;
}

const HOST = '127.0.0.1';
const FILE = import.meta.filename;

const formatError = ({ name, message, ...rest }: Error & { code?: string }): string =>
  `${name} ${rest.code ?? ''} "${message.replace(/(?<=127\.0\.0\.1:)\d+/, 'PORT')}"`;

const portOf = (server: { address(): unknown }): number => (server.address() as AddressInfo).port;

function watchSession(stage: Stage, end: string, session: Http2Session): void {
  session.on('close', () => {
    stage.log(`${end} session close`);
  });
  session.on('error', (error) => {
    stage.log(`${end} session error ${formatError(error)}`);
  });
  // Whether a closed server still receives the client's GOAWAY depends on timing.
  if (end !== 'server')
    session.on('goaway', (code, last) => {
      stage.log(`${end} session goaway ${code} ${last}`);
    });
}

/**
 * Logs a stream's events. Data is logged only by total length, because chunking depends on the
 * network.
 */
function watchStream(stage: Stage, end: string, stream: nodeHttp2.Http2Stream): void {
  const seen = { bytes: 0 };
  for (const event of ['aborted', 'finish', 'close'])
    stream.on(event, () => {
      stage.log(`${end} ${event} ${stream.rstCode}`);
    });
  stream.on('error', (error) => {
    stage.log(`${end} error ${formatError(error)}`);
  });
  stream.on('end', () => {
    stage.log(`${end} end after ${seen.bytes}`);
  });
  stream.on('data', (chunk: Buffer) => {
    seen.bytes += chunk.length;
  });
  for (const event of ['response', 'headers', 'trailers', 'push'])
    stream.on(event, (headers: object) => {
      stage.log(`${end} ${event} ${formatHeaders(headers)}`);
    });
}

function formatHeaders(headers: object): string {
  const stable = Object.entries(headers).filter(([name]) => !/^(?:date|:authority)$/.test(name));
  return JSON.stringify(Object.fromEntries(stable));
}

interface Roles {
  readonly options?: nodeHttp2.ServerOptions;
  readonly server: (server: Http2Server) => void;
  readonly client: (session: ClientHttp2Session, send: SendRequest, server: Http2Server) => void;
}

type SendRequest = (
  name: string,
  headers?: nodeHttp2.OutgoingHttpHeaders,
  options?: nodeHttp2.ClientSessionRequestOptions,
) => ClientHttp2Stream;

function between(stage: Stage, { options = {}, server: serve, client }: Roles): void {
  const server = stage.http2.createServer(options);
  stage.opened(server);
  server.on('session', (session) => {
    stage.opened(session);
    watchSession(stage, 'server', session);
  });
  serve(server);
  server.listen(0, HOST, () => {
    const session = stage.http2.connect(`http://${HOST}:${portOf(server)}`);
    stage.opened(session);
    watchSession(stage, 'client', session);
    const send: SendRequest = (name, headers, requestOptions) => {
      const stream = session.request(headers, requestOptions);
      watchStream(stage, name, stream);
      return stream;
    };
    client(session, send, server);
  });
}

/** Responds to each request with its path. */
const echoPath = (server: Http2Server): void => {
  server.on('stream', (stream, headers) => {
    stream.respond({ ':status': 200, 'x-path': headers[':path'] });
    stream.end(headers[':path']);
  });
};

export const cases: Readonly<Record<string, (stage: Stage) => void>> = {
  'a request and its response, with trailers on both sides': (stage) => {
    between(stage, {
      server: (server) => {
        server.on('stream', (stream, headers) => {
          stage.log(`server stream ${formatHeaders(headers)}`);
          watchStream(stage, 'server', stream);
          stream.respond(
            { ':status': 201, 'set-cookie': ['a=1', 'b=2'] },
            { waitForTrailers: true },
          );
          stream.on('wantTrailers', () => {
            stream.sendTrailers({ sum: '12' });
          });
          stream.on('end', () => stream.end('an answer'));
        });
      },
      client: (session, send) => {
        const headers = { ':method': 'POST', ':path': '/a?b', cookie: ['x=1', 'y=2'] };
        const request = send('client', headers, { waitForTrailers: true });
        request.on('wantTrailers', () => {
          request.sendTrailers({ over: 'yes' });
        });
        request.write('a ');
        request.end('request');
        request.on('close', () => {
          session.close();
        });
      },
    });
  },
  'the HTTP/1 compatibility API': (stage) => {
    between(stage, {
      server: (server) => {
        server.on('request', (request, response) => {
          stage.log(`server ${request.method} ${request.url} ${request.httpVersion}`);
          request.resume().on('end', () => {
            stage.log('server has all');
            response.statusCode = request.method === 'DELETE' ? 204 : 200;
            response.setHeader('x-method', request.method);
            response.end(request.method === 'DELETE' ? '' : 'hello');
          });
          response.on('finish', () => {
            stage.log('server finish');
          });
          response.on('close', () => {
            stage.log('server close');
          });
        });
      },
      client: (_session, send) => {
        for (const method of ['GET', 'HEAD', 'DELETE', 'PUT'])
          send(method, { ':method': method }).end();
      },
    });
  },
  'bodies larger than the flow control windows': (stage) => {
    between(stage, {
      server: (server) => {
        server.on('stream', (stream) => {
          watchStream(stage, 'server', stream);
          stream.respond();
          stream.on('end', () => stream.end(Buffer.alloc(300_000)));
        });
      },
      client: (_session, send) => {
        const request = send('client', { ':method': 'POST' });
        request.end(Buffer.alloc(500_000));
        request.on('response', () => {
          request.pause();
          stage.later(30, () => request.resume());
        });
      },
    });
  },
  'the client cancels a stream': (stage) => {
    between(stage, {
      server: (server) => {
        server.on('stream', (stream) => {
          watchStream(stage, 'server', stream);
          stream.respond();
          stream.write('a part');
        });
      },
      client: (session, send) => {
        const request = send('client', { ':method': 'POST' });
        request.write('a part');
        request.once('data', () => {
          stage.later(30, () => {
            request.close(stage.http2.constants.NGHTTP2_CANCEL);
          });
          stage.later(60, () => {
            session.close();
          });
        });
      },
    });
  },
  'the server resets one stream and responds on another': (stage) => {
    between(stage, {
      server: (server) => {
        server.on('stream', (stream, headers) => {
          stream.on('error', (error) => {
            stage.log(`server error ${formatError(error)}`);
          });
          if (headers[':path'] === '/bad')
            stream.close(stage.http2.constants.NGHTTP2_INTERNAL_ERROR);
          else {
            stream.respond();
            stage.later(30, () => stream.end('late'));
          }
        });
      },
      client: (_session, send) => {
        send('bad', { ':path': '/bad' });
        send('good', { ':path': '/good' });
      },
    });
  },
  'a stream is destroyed with an error': (stage) => {
    between(stage, {
      server: (server) => {
        server.on('stream', (stream) => {
          watchStream(stage, 'server', stream);
          stream.destroy(new Error('no'));
        });
      },
      client: (_session, send) => {
        send('client');
      },
    });
  },
  'one stream at a time': (stage) => {
    between(stage, {
      options: { settings: { maxConcurrentStreams: 1 } },
      server: echoPath,
      client: (session, send) => {
        session.once('remoteSettings', (settings: nodeHttp2.Settings) => {
          stage.log(`client settings ${settings.maxConcurrentStreams}`);
          for (const path of ['/1', '/2', '/3']) send(path, { ':path': path });
        });
      },
    });
  },
  'a ping, and new settings': (stage) => {
    between(stage, {
      server: (server) => {
        server.on('session', (session) => {
          session.on('ping', (payload: Buffer) => {
            stage.log(`server ping ${payload.toString()}`);
          });
          session.on('remoteSettings', ({ initialWindowSize, enablePush }) => {
            stage.log(`server settings ${initialWindowSize} ${enablePush}`);
          });
        });
      },
      client: (session) => {
        session.on('connect', () => {
          session.ping(Buffer.from('12345678'), (error, _duration, payload) => {
            stage.log(`client pong ${String(error)} ${payload.toString()}`);
          });
        });
        stage.later(30, () => {
          session.settings({ initialWindowSize: 1_000, enablePush: false }, (error, settings) => {
            stage.log(`client agreed ${String(error)} ${JSON.stringify(settings)}`);
          });
        });
      },
    });
  },
  'the server closes the session while it handles a request': (stage) => {
    between(stage, {
      server: (server) => {
        server.on('stream', (stream) => {
          stage.later(30, () => {
            stream.session?.close();
          });
          stage.later(60, () => {
            stream.respond();
            stream.end('done');
          });
        });
      },
      client: (_session, send) => {
        send('client');
      },
    });
  },
  'the server destroys the session': (stage) => {
    between(stage, {
      server: (server) => {
        server.on('stream', (stream) => {
          watchStream(stage, 'server', stream);
          stream.session?.destroy(new Error('over'));
        });
      },
      client: (_session, send) => {
        send('client');
      },
    });
  },
  'an informational response before the final one': (stage) => {
    between(stage, {
      server: (server) => {
        server.on('stream', (stream) => {
          stream.additionalHeaders({ ':status': 103, link: '<a>' });
          stream.respond({ ':status': 404 }, { endStream: true });
        });
      },
      client: (_session, send) => {
        send('client');
      },
    });
  },
  'a server push': (stage) => {
    between(stage, {
      server: (server) => {
        server.on('stream', (stream) => {
          stream.pushStream({ ':path': '/more' }, (error, pushed) => {
            stage.log(`server pushes ${String(error)}`);
            pushed.respond({ 'x-pushed': 'yes' });
            pushed.end('more');
          });
          stream.respond();
          stream.end('asked for');
        });
      },
      client: (session, send) => {
        session.on('stream', (stream, headers) => {
          stage.log(`pushed stream ${formatHeaders(headers)}`);
          watchStream(stage, 'pushed', stream);
        });
        send('client');
      },
    });
  },
  'respondWithFile with a range or a missing file': (stage) => {
    between(stage, {
      server: (server) => {
        server.on('stream', (stream, headers) => {
          if (headers[':path'] === '/part')
            stream.respondWithFile(FILE, { 'x-file': 'yes' }, { offset: 10, length: 100 });
          else
            stream.respondWithFile('/nowhere', undefined, {
              onError: ({ code }) => {
                stream.respond({ ':status': 404, 'x-code': code });
                stream.end();
              },
            });
        });
      },
      client: (_session, send) => {
        send('part', { ':path': '/part' });
        send('none', { ':path': '/none' });
      },
    });
  },
  'the connection is refused': (stage) => {
    const session = stage.http2.connect(`http://${HOST}:1`);
    watchSession(stage, 'client', session);
    watchStream(stage, 'client', session.request());
  },
  'the server speaks HTTP/1': (stage) => {
    const server = stage.net.createServer((socket) => {
      socket
        .on('error', () => undefined)
        .once('data', () => {
          socket.write('HTTP/1.1 400 Bad Request\r\ncontent-length: 0\r\n\r\n');
        });
    });
    stage.opened(server);
    server.listen(0, HOST, () => {
      const session = stage.http2.connect(`http://${HOST}:${portOf(server)}`);
      stage.opened(session);
      watchSession(stage, 'client', session);
      watchStream(stage, 'client', session.request());
    });
  },
  'HTTP/1 and HTTP/2 on one TLS port': (stage) => {
    const server = stage.http2.createSecureServer(
      { cert: CERTIFICATE, key: KEY, allowHTTP1: true },
      (request, response) => {
        stage.log(`server ${request.httpVersion} ${request.url}`);
        response.end('hello');
      },
    );
    stage.opened(server);
    server.listen(0, HOST, () => {
      const port = portOf(server);
      const session = stage.http2.connect(`https://localhost:${port}`, { ca: CERTIFICATE });
      stage.opened(session);
      watchSession(stage, 'new', session);
      session.on('connect', () => {
        stage.log(`new connect ${session.alpnProtocol} ${session.encrypted}`);
      });
      watchStream(stage, 'new', session.request({ ':path': '/new' }));
      const options = { host: 'localhost', port, path: '/old', ca: CERTIFICATE, agent: false };
      stage.https.get(options, (response) => {
        response.on('data', (data: Buffer) => {
          stage.log(`old ${response.httpVersion} ${response.statusCode} ${data.toString()}`);
        });
      });
    });
  },
};
