import { renderToStaticMarkup } from "react-dom/server";
import { describe, expect, it } from "vitest";
import { NewerRecord } from "@skein/shared/device/records.ts";
import { CannotOpen, obstacleIn } from "./gate.tsx";
import { Gate } from "./obstacle-page.tsx";
import { CannotOpenDatabase } from "../storage/cannot-open.ts";

const whole = {
  isSecureContext: true,
  location: { host: "relay.example" },
  crypto: { subtle: {} },
  navigator: { locks: {} },
  indexedDB: {},
  BroadcastChannel: {},
  WebSocket: {},
  Promise,
};

describe("the app", () => {
  it("starts when the browser has every required feature", () => {
    expect(obstacleIn(whole)).toBeUndefined();
  });

  it("does not start on an insecure origin, even with every required feature", () => {
    const obstacle = obstacleIn({
      ...whole,
      isSecureContext: false,
      location: { host: "10.0.0.5:8787" },
    });
    expect(obstacle).toEqual({ kind: "insecure", host: "10.0.0.5:8787" });
    const page = renderToStaticMarkup(<Gate obstacle={obstacle!} />);
    expect(page).toContain("http://localhost:8787");
    expect(page).toContain("SKEIN_TLS_CERT");
    expect(page).toContain("ssh -L 8787:localhost:8787 10.0.0.5");
  });

  it("names the feature that the browser lacks", () => {
    const obstacle = obstacleIn({ ...whole, navigator: {}, crypto: {} });
    expect(obstacle).toEqual({ kind: "unsupported", missing: ["web cryptography", "web locks"] });
    expect(renderToStaticMarkup(<Gate obstacle={obstacle!} />)).toContain(
      "web cryptography, web locks",
    );
  });

  it("lists supported browsers instead of showing a blank page in an outdated one", () => {
    const obstacle = obstacleIn({ ...whole, Promise: {} });
    expect(obstacle).toEqual({ kind: "unsupported", missing: ["JavaScript features from 2024"] });
    expect(renderToStaticMarkup(<Gate obstacle={obstacle!} />)).toContain("iOS 17.5");
  });

  it("shows the reason as plain text when storage fails to open", () => {
    const page = renderToStaticMarkup(<CannotOpen error={new Error("<b>denied</b>")} />);
    expect(page).toContain("Error: &lt;b&gt;denied&lt;/b&gt;");
  });

  it("has specific error messages for a full disk and for data from a newer version", () => {
    const said = [
      new CannotOpenDatabase("unavailable", "UnknownError"),
      new CannotOpenDatabase("full", "QuotaExceededError"),
      new CannotOpenDatabase("outdated", "VersionError"),
      new NewerRecord("device is of form 2"),
    ].map(
      (error) => /<h1>(.*)<\/h1>/.exec(renderToStaticMarkup(<CannotOpen error={error} />))?.[1],
    );
    expect(said).toEqual([
      "Skein could not open its storage",
      "This device is out of storage",
      "A newer version of Skein was used here",
      "A newer version of Skein was used here",
    ]);
  });
});
