import type { BindingContext } from './binding-context.ts';
import type { EventLoop } from './event-loop.ts';
import type { Request } from './stream-writes.ts';
import { getErrorNumber } from './uv.ts';

/**
 * After this many failures on one path without a fallback to TCP, the service depends on that
 * socket.
 */
const MAX_FAILED_CONNECTS = 3;

export interface PipeBinding {
  readonly Pipe: new () => object;
  /** Records that the process connects over TCP, which may be its fallback for a missing socket. */
  readonly noteTcpConnect: () => void;
}

/**
 * Unix domain sockets are not simulated. Listening on one is rejected. Connecting fails with
 * ENOENT, as on a machine that lacks the socket, and is rejected only if the service cannot do
 * without it: packages probe paths such as /var/run/docker.sock and fall back.
 */
export function createPipeBinding(site: BindingContext, loop: EventLoop): PipeBinding {
  const failedConnects = new Map<string, number>();
  site.onReuse(() => {
    failedConnects.clear();
  });

  const describeUse = (verb: string, path: string): string => {
    const line = site.findUserLine();
    const place = line === null ? '' : ` at ${line}`;
    return `${site.host.name} ${verb} the Unix domain socket ${JSON.stringify(path)}${place}. Unix domain sockets are not simulated`;
  };
  const reject = (message: string): void => {
    const { name: node, simulation } = site.host;
    simulation.limits.reject({ node, feature: 'Unix domain socket', message });
  };

  class Pipe {
    readonly #task = loop.task();

    /**
     * Succeeds although the run is rejected: an error would send some services into an endless
     * retry loop.
     */
    bind(path: string): number {
      reject(`${describeUse('listens on', path)}: listen on a TCP port instead.`);
      return 0;
    }

    listen(): number {
      this.#task.begin();
      return 0;
    }

    connect(request: Request, path: string): number {
      const message = `${describeUse('connects to', path)}, so the connection failed with ENOENT. If the service needs it, configure a host name and a TCP port instead.`;
      site.host.simulation.limits.note({ kind: 'unix-domain-socket', message });
      loop.scheduleCallback('connect', () => {
        const failures = (failedConnects.get(path) ?? 0) + 1;
        failedConnects.set(path, failures);
        site.host.act(() => {
          request.oncomplete(getErrorNumber('ENOENT'), this, request, false, false);
        });
        loop.drainMicrotasks();
        if (loop.hasExited || failures >= MAX_FAILED_CONNECTS) reject(message);
      });
      return 0;
    }

    fchmod(): number {
      return 0;
    }

    getAsyncId(): number {
      return 0;
    }

    ref(): void {
      this.#task.ref();
    }

    unref(): void {
      this.#task.unref();
    }

    close(done?: () => void): void {
      loop.afterClose(() => {
        this.#task.end();
        done?.();
      });
    }
  }

  return {
    Pipe,
    noteTcpConnect: () => {
      failedConnects.clear();
    },
  };
}
