interface Export {
  name: string;
  comment: string;
  examples: readonly string[];
  deprecation?: string;
}

export function findUndocumented(api: { entries: { name: string; exports: Export[] }[] }): string[];
