export const LOCKS: Readonly<Record<string, string>> = {};
