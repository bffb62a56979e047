import type { Model } from 'splitbrain';

/** A bank account that is never overdrawn. Its state is the balance. */
const account: Model<number> = {
  name: 'account',
  functions: ['deposit', 'withdraw', 'balance'],
  init: () => 0,
  step(balance, { f, input, output }) {
    // `output` is undefined if the client got no response. Any result is then allowed.
    const allows = (answer: unknown): boolean => output === undefined || output === answer;
    if (f === 'balance') return allows(balance) ? balance : undefined;
    const amount = Number(input);
    if (f === 'deposit') return balance + amount;
    const isCovered = amount <= balance;
    if (!allows(isCovered)) return undefined;
    return isCovered ? balance - amount : balance;
  },
  describeState: (balance) => `a balance of ${balance}`,
};

export default account;
