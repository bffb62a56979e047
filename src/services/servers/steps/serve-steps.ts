import { serveThread } from '../../threads/serve-thread.ts';

export interface StepResponse {
  readonly connection: number;
  readonly bytes: Uint8Array;
}
/** The responses that a step produced, and the lock waits that remain after it. */
export interface Step {
  readonly responses: readonly StepResponse[];
  readonly waits: readonly (readonly [connection: number, holder: number])[];
}

export type ServerCall =
  | {
      readonly call: 'begin';
      readonly seed: number;
      readonly nowUs: number;
      readonly slot: number | undefined;
    }
  | { readonly call: 'save'; readonly slot: number }
  | { readonly call: 'open' | 'close'; readonly connection: number; readonly nowUs: number }
  | { readonly call: 'crash' }
  | { readonly call: 'cancel'; readonly connection: number }
  | {
      readonly call: 'run';
      readonly connection: number;
      readonly bytes: Uint8Array;
      readonly nowUs: number;
    };

/** Drives a real server during one run, one request at a time. */
export interface ServerSteps {
  start(): Promise<void>;
  /** Releases the server so that it can shut down. */
  end(): void;
  open(connection: number, nowUs: number): Promise<void>;
  run(connection: number, bytes: Uint8Array, nowUs: number): Promise<Step>;
  close(connection: number): Promise<Step>;
  closeAll(): Promise<void>;
  cancel(connection: number): Promise<Step>;
}

/** Runs in the worker thread. Starts the server on request and then executes its steps. */
export function serveSteps<Start extends { readonly call: 'start' }>(
  /** Returns the server's version. */
  prepare: (request: Start) => Promise<string>,
  begin: (seed: number, slot: number | undefined) => Promise<ServerSteps>,
  save: (slot: number) => Promise<void>,
): void {
  let steps: ServerSteps | null = null;
  serveThread(async (request: ServerCall | Start) => {
    switch (request.call) {
      case 'start':
        return prepare(request);
      case 'begin':
        steps?.end();
        steps = await begin(request.seed, request.slot);
        return steps.start();
      case 'save':
        steps!.end();
        steps = null;
        return save(request.slot);
      case 'open':
        return steps!.open(request.connection, request.nowUs);
      case 'run':
        return steps!.run(request.connection, request.bytes, request.nowUs);
      case 'close':
        return steps!.close(request.connection);
      case 'cancel':
        return steps!.cancel(request.connection);
      case 'crash':
        return steps!.closeAll();
    }
  });
}
