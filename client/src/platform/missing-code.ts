/** Detects a failed lazy import by the browsers' error messages. */
export const isMissingCode = (error: unknown): boolean =>
  error instanceof Error &&
  /dynamically imported module|module script|Unable to preload/iu.test(error.message);
