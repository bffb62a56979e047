export function flagsOf(completion: string): Record<string, string[]>;
export function fieldsOf(value: unknown): Record<string, string>;
export function listExports(root: string): Record<'import' | 'require', Record<string, string[]>>;
export function verdictsOf(output: unknown): Record<string, string | number>;
