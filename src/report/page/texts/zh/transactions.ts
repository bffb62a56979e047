export const TRANSACTIONS: Readonly<Record<string, string>> = {};
