export const CONSENSUS: Readonly<Record<string, string>> = {};
