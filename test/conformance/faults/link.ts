import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';

const RETRY_MS = 200;

/** A relay on the loopback interface. While it is cut, nothing passes, and neither side is notified. */
export class Link {
  /** How often to call again if the target refuses. The caller cannot, because it sees no refusal. */
  retries = 0;
  readonly #sockets = new Set<Socket>();
  readonly #server = createServer({ allowHalfOpen: true, pauseOnConnect: true }, (socket) => {
    this.#accept(socket);
  });
  readonly #target: { readonly host: string; readonly port: number };
  /** The deliveries that wait for the heal. Null while it is up. */
  #held: (() => void)[] | null = null;

  private constructor(host: string, port: number) {
    this.#target = { host, port };
  }

  static async open(port: number, targetPort: number, targetHost = '127.0.0.1'): Promise<Link> {
    const link = new Link(targetHost, targetPort);
    await once(link.#server.listen(port, '127.0.0.1'), 'listening');
    return link;
  }

  cut(): void {
    this.#held ??= [];
  }

  /** Delivers what was held, as TCP's retransmissions would. */
  heal(): void {
    const held = this.#held ?? [];
    this.#held = null;
    for (const deliver of held) deliver();
  }

  close(): void {
    this.#server.close();
    for (const socket of this.#sockets) socket.destroy();
  }

  #pass(deliver: () => void): void {
    if (this.#held === null) deliver();
    else this.#held.push(deliver);
  }

  #accept(near: Socket): void {
    this.#track(near);
    this.#pass(() => this.#connect(near, this.retries));
  }

  #connect(near: Socket, retries: number): void {
    const far = connect({ ...this.#target, allowHalfOpen: true });
    this.#track(far);
    const relay = (): void => {
      this.#forward(near, far);
      this.#forward(far, near);
      near.resume();
    };
    if (retries === 0) return relay();
    const retry = (): void => void setTimeout(() => this.#connect(near, retries - 1), RETRY_MS);
    far.once('error', retry).once('connect', () => {
      far.off('error', retry);
      relay();
    });
  }

  #track(socket: Socket): void {
    this.#sockets.add(socket);
    socket.setNoDelay().on('error', () => {});
    socket.on('close', () => this.#sockets.delete(socket));
  }

  #forward(from: Socket, to: Socket): void {
    from.on('data', (bytes) => this.#pass(() => to.write(bytes)));
    from.on('end', () => this.#pass(() => to.end()));
    from.on('error', () => this.#pass(() => to.destroy()));
  }
}
