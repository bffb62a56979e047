/** Whether a scenario's text is one with services. */
export function hasServices(text: string): boolean {
  return /^["']?services["']? *:/m.test(text);
}

/** Whether a scenario's text names the file that defines its protocol. */
export function hasProtocolFile(text: string): boolean {
  return /(?:^|[{,])\s*["']?protocolFile["']? *:/m.test(text);
}
