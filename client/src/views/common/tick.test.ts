import { describe, expect, it } from "vitest";
import type { Receipt } from "../../runtime/chat/api.ts";
import { tickOf } from "./tick.ts";

const receipt = (level: Receipt["level"], delivered = 0, read = 0, of = 5): Receipt => ({
  level,
  delivered,
  read,
  of,
  sharing: of,
  reason: undefined,
});

describe("a message's delivery status", () => {
  it.each([
    [receipt("saving"), "saving", "Saving", "Saving"],
    [receipt("waiting"), "clock", "Waiting", "Waiting to be sent"],
    [receipt("sent"), "tick", "Sent", "Sent"],
    [receipt("sent", 3), "tick", "Delivered 3/5", "Delivered to 3 of 5"],
    [receipt("sent", 3, 1), "tick", "Delivered 3/5", "Delivered to 3 of 5, read by 1 of 5"],
    [receipt("delivered", 5), "double tick", "Delivered", "Delivered to everyone"],
    [
      receipt("delivered", 5, 2),
      "double tick",
      "Read 2/5",
      "Delivered to everyone, read by 2 of 5",
    ],
    [receipt("read", 5, 5), "read", "Read", "Read by everyone who shares receipts"],
    [receipt("delivered", 1, 0, 1), "double tick", "Delivered", "Delivered to everyone"],
    [receipt("read", 1, 1, 1), "read", "Read", "Read by everyone who shares receipts"],
  ])("shows receipt %j as %s", (of, glyph, label, sentence) => {
    expect(tickOf(of)).toEqual({ glyph, label, sentence });
  });

  it("shows neither delivered nor read when there are no recipients", () => {
    expect(tickOf(receipt("sent", 0, 0, 0)).glyph).toBe("tick");
  });

  it("shows an unsent message as waiting, whatever the receipt counts", () => {
    expect(tickOf(receipt("waiting", 5, 5)).glyph).toBe("clock");
    expect(tickOf(receipt("saving", 5, 5)).glyph).toBe("saving");
  });

  it("says when the message is waiting for a file upload", () => {
    const waiting = receipt("waiting");
    expect(tickOf({ ...waiting, waitsFor: "file" }).sentence).toBe(
      "Waiting: its file has not been uploaded yet",
    );
  });

  it("keeps its sent or read icon while an edit of the message is unsent, and adds “Your change has not been sent yet”", () => {
    const read = receipt("read", 5, 5);
    expect(tickOf({ ...read, waitsFor: "change" })).toEqual({
      ...tickOf(read),
      sentence: "Read by everyone who shares receipts. Your change has not been sent yet",
    });
    expect(tickOf({ ...receipt("sent"), waitsFor: "change" })).toMatchObject({
      glyph: "tick",
      sentence: "Sent. Your change has not been sent yet",
    });
  });

  it("counts readers only among members who share read receipts", () => {
    const some = { ...receipt("delivered", 5, 2), sharing: 3 };
    expect(tickOf(some)).toMatchObject({ label: "Read 2/3", glyph: "double tick" });
    expect(tickOf({ ...receipt("read", 5, 3), sharing: 3 }).glyph).toBe("read");
  });

  it("shows “Delivered to 1 of 2” when a delivered message turns out to have a second recipient", () => {
    expect(tickOf(receipt("delivered", 1, 0, 2))).toMatchObject({
      glyph: "double tick",
      sentence: "Delivered to 1 of 2",
    });
  });

  it("explains why a message was not sent, and what to do", () => {
    const failed = { ...receipt("failed"), reason: { kind: "damaged" } as const };
    expect(tickOf(failed)).toMatchObject({ glyph: "alert", label: "Not sent" });
    expect(tickOf(failed).sentence).toMatch(
      /^Not sent\. Unsent changes .* corrupted\. Copy anything important/,
    );
  });
});
