/** Messages from a page to its service worker. */
export type ToWorker =
  /** Activate the waiting version. Sent when the user chooses to reload. */
  | { readonly kind: "take over" }
  /** Cache the assets that the first load skipped, so that they work offline too. */
  | { readonly kind: "keep the rest" }
  /** Repeat the last "go to", unless a page has confirmed it. */
  | { readonly kind: "collect destination" }
  /** Confirms a "go to". */
  | { readonly kind: "arrived"; readonly fragment: string };

/** Messages from the service worker to a page. */
export type FromWorker =
  /** The user clicked a notification. Navigate to this URL fragment. */
  { readonly kind: "go to"; readonly fragment: string };

/** The data attached to a notification, for its click handler. */
export interface NotificationData {
  /** An app URL without the origin. */
  readonly address: string;
  readonly newest: string;
}
