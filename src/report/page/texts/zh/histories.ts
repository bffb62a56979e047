export const HISTORIES: Readonly<Record<string, string>> = {};
