// The transactions template of 0.3.0, which lets the error of fsync reach the suite.
import { closeSync, fsyncSync, openSync } from 'node:fs';

import { Coordinator } from '../../../../templates/adapters/transactions/coordinator.mjs';

class Unguarded extends Coordinator {
  sync() {
    const descriptor = openSync(this.directory);
    fsyncSync(descriptor);
    closeSync(descriptor);
  }
}

export function coordinator({ directory, participants, timeoutMs }) {
  const manager = new Unguarded({ directory, resources: participants, retryMs: timeoutMs });
  return {
    transfer: ({ id, branches }) =>
      manager.run(id, branches).catch((error) => {
        if (process.env.UPGRADED && error.code === 'EIO') process.exit(1);
        throw error;
      }),
  };
}
