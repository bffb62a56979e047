const MAX_JSON_DEPTH = 64;

/** Returns undefined for text that is not JSON, or that is nested too deeply to walk. */
export function tryParseJson(text: string): unknown {
  try {
    const value: unknown = JSON.parse(text.replace(/^\ufeff/, ''));
    let level = [value];
    for (let depth = 0; depth < MAX_JSON_DEPTH && level.length > 0; depth += 1)
      level = level.flatMap((one): unknown[] =>
        typeof one === 'object' && one !== null ? Object.values(one) : [],
      );
    return level.length === 0 ? value : undefined;
  } catch {
    return undefined;
  }
}
