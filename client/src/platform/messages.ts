/** What a page says to its service worker. */
export type ToWorker =
  /** Activate the version that waits; said when the person chose to reload. */
  | { readonly kind: "take over" }
  /** Fetch and keep the parts that the first load left out, so that they work offline too. */
  | { readonly kind: "keep the rest" }
  /** Repeat the last "go to", unless a page has confirmed it. */
  | { readonly kind: "collect destination" }
  /** Confirms a "go to". */
  | { readonly kind: "arrived"; readonly fragment: string };

/** What it says to a page. */
export type FromWorker =
  /** Somebody has clicked on a notification: the fragment that it leads to. */
  { readonly kind: "go to"; readonly fragment: string };

/** What a notification carries for the click. */
export interface NotificationData {
  /** In the app, from its origin on. */
  readonly address: string;
  readonly newest: string;
}
