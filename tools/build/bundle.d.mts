export function buildSource(root: string, file: string): Promise<string>;
export function importSource(root: string, file: string): Promise<object>;
