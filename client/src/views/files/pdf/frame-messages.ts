/** What the app and the PDF reader's frame tell each other. */

/** The first message. It comes with the port that carries all others. */
export interface Opening {
  readonly bytes: ArrayBuffer;
  /** The accessible name of the pages. */
  readonly name: string;
  readonly language: string;
}

export type ToFrame =
  | { readonly kind: "zoom"; readonly steps: number }
  | { readonly kind: "go"; readonly page: number };

export type FromFrame =
  | { readonly kind: "page"; readonly page: number; readonly pages: number }
  | { readonly kind: "failed"; readonly reason: "encrypted" | "damaged" | "browser" }
  /** A page could not be drawn. The others may be intact. */
  | { readonly kind: "incomplete" }
  | { readonly kind: "link"; readonly address: string }
  | { readonly kind: "input" }
  | { readonly kind: "escape" };
