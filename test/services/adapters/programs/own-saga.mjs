// A saga with its own accounts in memory, and with the planted bug that BUG names.
class Bank {
  balances = {};
  states = new Map();
  open = new Set();
  waiting = new Map();
  calls = 0;

  constructor(context) {
    this.context = context;
    for (const account of context.accounts) this.balances[account] = context.initialBalance;
  }

  async transfer({ id, branches }) {
    this.open.add(id);
    for (const branch of branches)
      if (!(await this.call('act', branch))) {
        void Promise.all(branches.map((one) => this.undo(one))).then(() => this.open.delete(id));
        return false;
      }
    this.open.delete(id);
    return true;
  }

  async undo(branch) {
    while (!(await this.call('cancel', branch)));
  }

  async audit() {
    const { accounts } = this.context;
    const balances = await Promise.all(accounts.map((account) => this.call('get', { account })));
    if (balances.includes(null)) throw new Error('timeout');
    return Object.fromEntries(accounts.map((account, index) => [account, balances[index]]));
  }

  listOpen() {
    return [...this.open];
  }

  get({ account }) {
    return this.balances[account];
  }

  act({ id, account, delta }) {
    if (!this.states.has(id + account) && this.balances[account] + delta >= 0) {
      this.states.set(id + account, 'done');
      this.balances[account] += delta;
    }
    return this.states.get(id + account) === 'done';
  }

  cancel({ id, account, delta }) {
    if (this.states.get(id + account) === 'done') this.balances[account] -= delta;
    this.fence(id + account);
    return true;
  }

  fence(key) {
    this.states.set(key, 'cancelled');
  }

  /** Resolves to null after a timeout. */
  call(type, branch) {
    const { servers, accounts, send, timeoutMs } = this.context;
    const call = ++this.calls;
    send(servers[accounts.indexOf(branch.account) % servers.length], { type, call, branch });
    return new Promise((resolve) => {
      this.waiting.set(call, resolve);
      setTimeout(resolve, timeoutMs, null);
    });
  }

  receive(from, { type, call, branch, result }) {
    if (type === 'done') this.waiting.get(call)(result);
    else this.context.send(from, { type: 'done', call, result: this[type](branch) });
  }
}

const BUGS = {
  'lost-compensation': class extends Bank {
    undo(branch) {
      return this.call('cancel', branch);
    }
  },
  'repeated-compensation': class extends Bank {
    fence(key) {
      if (!this.states.has(key)) super.fence(key);
    }
  },
  'cancel-before-try': class extends Bank {
    fence(key) {
      if (this.states.has(key)) super.fence(key);
    }
  },
  'rollback-reported-as-commit': class extends Bank {
    async transfer(request) {
      await super.transfer(request);
      return true;
    }
  },
  'stale-audit': class extends Bank {
    audit() {
      const { accounts, initialBalance } = this.context;
      return Object.fromEntries(accounts.map((account) => [account, initialBalance]));
    }
  },
};

export const server = (context) => new (BUGS[process.env.BUG] ?? Bank)(context);
