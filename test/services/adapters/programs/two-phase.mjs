// The coordinator of the template, with the planted bug that BUG names.
import { Coordinator } from '../../../../templates/adapters/transactions/coordinator.mjs';

const BUGS = {
  'unlogged-decision': class extends Coordinator {
    committed = new Set();
    logCommit(id) {
      this.committed.add(id);
    }
    isCommitted(id) {
      return this.committed.has(id);
    }
  },
  'unsynced-decision': class extends Coordinator {
    sync() {}
  },
  'no-recovery': class extends Coordinator {
    recover() {}
  },
  'recovery-aborts-running': class extends Coordinator {
    recover() {
      this.running.clear();
      return super.recover();
    }
  },
};

export function coordinator({ directory, participants, timeoutMs }) {
  const Manager = BUGS[process.env.BUG] ?? Coordinator;
  const manager = new Manager({ directory, resources: participants, retryMs: timeoutMs });
  return { transfer: ({ id, branches }) => manager.run(id, branches) };
}
