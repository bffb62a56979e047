import type { Server } from 'node:http';

import type { LiveRoute } from '../observations.ts';

/** A server that has listened on a TCP port. */
export interface HttpServer {
  readonly server: Server;
  readonly port: number;
  readonly requestListeners: readonly unknown[];
}

/** An application that is not mounted in another one. */
export interface App {
  /** Returns true if the server is known to pass its requests to this application. */
  isServedBy(server: HttpServer): boolean;
  listRoutes(): LiveRoute[];
}

/** Watches one framework in one process. */
export interface Framework {
  /** `file` has forward slashes. Only the exports of a CommonJS module can be replaced. */
  onModule?(file: string, exports: unknown, replace?: (exports: unknown) => void): void;
  /** Called when the process calls `server.listen()`. */
  onListen?(server: Server): void;
  listApps(): App[];
}

export interface FrameworkHost {
  readonly loadBuiltIn: (name: string) => unknown;
  /** Records an error that reached the framework's error handling. */
  readonly reportError: (error: unknown) => void;
}
