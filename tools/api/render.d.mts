interface Export {
  name: string;
  comment: string;
  examples: readonly string[];
}

export function findUndocumented(api: { entries: { name: string; exports: Export[] }[] }): string[];
