import { EventEmitter } from 'node:events';

type Work = (this: unknown, ...args: unknown[]) => unknown;

/**
 * `node:domain` without its routing of uncaught errors. The host's module would patch `process` and
 * `EventEmitter` for the whole thread. `onUse` is called when code runs in a domain that has an
 * error listener, since that listener would have kept a real process alive.
 */
export function createDomainModule(onUse: () => void): object {
  const stack: Domain[] = [];

  class Domain extends EventEmitter {
    members: unknown[] = [];

    enter(): void {
      stack.push(this);
      if (this.listenerCount('error') > 0) onUse();
    }

    exit(): void {
      if (stack.includes(this)) stack.length = stack.lastIndexOf(this);
    }

    add(member: unknown): void {
      if (!this.members.includes(member)) this.members.push(member);
      if (this.listenerCount('error') > 0) onUse();
    }

    remove(member: unknown): void {
      this.members = this.members.filter((other) => other !== member);
    }

    run(work: Work, ...args: unknown[]): unknown {
      return this.bind(work).apply(this, args);
    }

    bind(work: Work): Work {
      const call = (self: unknown, args: unknown[]): unknown => {
        this.enter();
        try {
          return work.apply(self, args);
        } finally {
          this.exit();
        }
      };
      return function (...args) {
        return call(this, args);
      };
    }

    intercept(work: Work): Work {
      return (error, ...args) =>
        error instanceof Error ? this.emit('error', error) : this.run(work, ...args);
    }
  }

  const create = (): Domain => new Domain();
  return {
    _stack: stack,
    Domain,
    create,
    createDomain: create,
    get active() {
      return stack.at(-1) ?? null;
    },
  };
}
