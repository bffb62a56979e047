// A bank in memory. The owner of an account debits it, and delivers the credit over HTTP.
import { createServer, request } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

interface Context {
  readonly name: string;
  readonly servers: readonly string[];
  readonly accounts: readonly string[];
  readonly initialBalance: number;
}

interface Transfer {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  readonly amount: number;
  refuse(reason: string): never;
}

const PORT = 8080;
const TIMEOUT_MS = 200;
const RETRY_MS = 50;

/** Resolves to the balance of the account after the request. */
function call(host: string, method: string, path: string): Promise<number> {
  return new Promise((resolve, reject) => {
    const signal = AbortSignal.timeout(TIMEOUT_MS);
    const outgoing = request({ host, port: PORT, method, path, signal, agent: false });
    outgoing.on('response', (response) => resolve(Number(response.resume().headers['balance'])));
    outgoing.on('error', reject);
    outgoing.end();
  });
}

export function server({ name, servers, accounts, initialBalance }: Context): object {
  const findOwner = (account: string): string =>
    servers[accounts.indexOf(account) % servers.length]!;
  const balances = Object.fromEntries(accounts.map((account) => [account, initialBalance]));
  const credited = new Set<string>();
  const open = new Set<string>();
  let sequence = 0;
  const createKey = (): string => `${name}-${++sequence}`;

  createServer(({ method, url = '' }, response) => {
    const [, account = '', amount, key = ''] = url.split('/');
    if (method === 'POST' && !credited.has(key)) {
      credited.add(key);
      balances[account]! += Number(amount);
    }
    response.writeHead(204, { balance: balances[account] }).end();
  }).listen(PORT);

  async function deliver({ id, to, amount }: Transfer): Promise<void> {
    const key = createKey();
    open.add(id);
    while (open.has(id))
      try {
        await call(findOwner(to), 'POST', `/${to}/${amount}/${key}`);
        open.delete(id);
      } catch {
        await sleep(RETRY_MS);
      }
  }

  return {
    transfer(transfer: Transfer): boolean {
      const { from, amount } = transfer;
      if (findOwner(from) !== name) return transfer.refuse('wrong server');
      if (balances[from]! < amount) return false;
      balances[from]! -= amount;
      void deliver(transfer);
      return true;
    },
    async audit(): Promise<object> {
      const all = await Promise.all(accounts.map((one) => call(findOwner(one), 'GET', `/${one}`)));
      return Object.fromEntries(accounts.map((account, index) => [account, all[index]]));
    },
    listOpen: (): string[] => [...open],
  };
}
