export const LOAD: Readonly<Record<string, string>> = {};
