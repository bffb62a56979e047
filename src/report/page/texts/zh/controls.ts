export const CONTROLS: Readonly<Record<string, string>> = {};
