/** Returns true if the text is a services file, without parsing it. */
export function hasServices(text: string): boolean {
  if (/^["']?(?:services|compose)["']? *:/m.test(text)) return true;
  // In JSON, and in an indented file, a key does not start its line. A protocol may have `services`
  // in its config.
  return (
    /(?:^|[{,])\s*["']?(?:services|compose)["']? *:/m.test(text) && !/\bprotocol["']? *:/.test(text)
  );
}

/** Returns true if the text has a `protocolFile` key, without parsing it. */
export function hasProtocolFile(text: string): boolean {
  return /(?:^|[{,])\s*["']?protocolFile["']? *:/m.test(text);
}
