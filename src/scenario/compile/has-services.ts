/** Whether a scenario's text is one with services. */
export function hasServices(text: string): boolean {
  if (/^["']?services["']? *:/m.test(text)) return true;
  // In JSON, and in an indented file, a key does not start its line. A protocol may have `services` in its config.
  return /(?:^|[{,])\s*["']?services["']? *:/m.test(text) && !/\bprotocol["']? *:/.test(text);
}

/** Whether a scenario's text names the file that defines its protocol. */
export function hasProtocolFile(text: string): boolean {
  return /(?:^|[{,])\s*["']?protocolFile["']? *:/m.test(text);
}
