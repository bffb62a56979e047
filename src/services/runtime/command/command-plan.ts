// Overview: Runs the start command of a service. A plan is the command with its scripts, variables
// and paths already resolved. `command-runner.ts` starts its processes one after the other.

/** The variables that every process has unless its service sets them. */
const DEFAULT_ENV = { NODE_ENV: 'production', TZ: 'UTC', HOME: '/root', PATH: '/usr/bin' };

export function getDefaultEnv(unset: readonly string[] = []): Record<string, string> {
  return Object.fromEntries(Object.entries(DEFAULT_ENV).filter(([name]) => !unset.includes(name)));
}

/** One `node` process. */
export interface NodeStart {
  readonly entry: string;
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** The variables whose default value is not set. */
  readonly unset: readonly string[];
  readonly cwd: string;
  /** The modules of `--require` and `--import`, which load before the entry file. */
  readonly preloads: { readonly require: readonly string[]; readonly import: readonly string[] };
  /** The export conditions of `--conditions`. */
  readonly conditions: readonly string[];
  /** True if TypeScript follows the rules of Node.js, and false if it is compiled. */
  readonly stripsTypes: boolean;
  readonly flags: {
    /** As written on the command line. */
    readonly execArgv: readonly string[];
    /** The value of each flag by its long name, with those of `NODE_OPTIONS`. A switch has `''`. */
    readonly values: Readonly<Record<string, string>>;
  };
}

/** A utility that runs as a process, because it uses the network or the disk. */
export type UtilityStep =
  | { readonly kind: 'mkdir'; readonly paths: readonly string[]; readonly isRecursive: boolean }
  | {
      readonly kind: 'connect';
      readonly host: string;
      readonly port: number;
      /** How long to keep trying: 0 for one attempt, null for no limit. */
      readonly timeoutMs: number | null;
    };

export type CommandStep =
  | { readonly kind: 'node'; readonly start: NodeStart }
  | { readonly kind: 'echo'; readonly text: string }
  | { readonly kind: 'sleep'; readonly forUs: number }
  | UtilityStep;

/** The steps of a command, and how their exit codes decide which one is next. */
export type CommandPlan =
  | CommandStep
  | { readonly kind: 'status'; readonly code: number }
  | { readonly kind: 'sequence'; readonly steps: readonly CommandPlan[] }
  | {
      readonly kind: 'if';
      readonly test: CommandPlan;
      readonly body: CommandPlan;
      readonly otherwise: CommandPlan;
    }
  | { readonly kind: 'while'; readonly test: CommandPlan; readonly body: CommandPlan }
  // `exit` leaves the innermost `shell`. In `may-fail`, an exception is only an exit code.
  | { readonly kind: 'exit' }
  | { readonly kind: 'shell' | 'may-fail'; readonly body: CommandPlan };
