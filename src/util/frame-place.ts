const FRAME = /^\s*(?:at )?(?:async )?(?:.*? \((.+):(\d+):\d+\)|(.+):(\d+):\d+)$/;

/** Reads the place from a line of a V8 stack trace. A file name may have spaces and parentheses. */
export function parseFramePlace(frame: string): { file: string; line: number } | null {
  const match = FRAME.exec(frame);
  return match && { file: match[1] ?? match[3]!, line: Number(match[2] ?? match[4]) };
}
