/** Sees what a process does on one connection that it opened. */
export interface ConnectionObserver {
  /** The process has learned whether the connection was established. */
  connected(isOpen: boolean): void;
  sent(bytes: Uint8Array): void;
  /** The process is about to read these bytes. */
  received(bytes: Uint8Array): void;
  /** The peer's kernel has dropped the connection. This end may not know that. */
  peerLost(): void;
}
