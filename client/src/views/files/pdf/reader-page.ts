/** Fetches the page of the PDF reader's frame, which makes the service worker store it. */

const address = String(import.meta.env["PDF_PAGE"]);

let loading: Promise<string> | undefined;

/** Resolves to the page's address. Rejects if it cannot be fetched, or comes without its sandbox. */
export function loadReaderPage(): Promise<string> {
  loading ??= load().catch((error: unknown) => {
    loading = undefined;
    throw error;
  });
  return loading;
}

async function load(): Promise<string> {
  const response = await fetch(address);
  // A `sandbox` attribute would bypass the service worker, so the sandbox has to come in a header.
  if (!response.ok || !response.headers.get("Content-Security-Policy")?.includes("sandbox"))
    // Untranslated: the reader shows its own message.
    throw new Error("The server does not provide the PDF reader.");
  await response.blob();
  return address;
}
