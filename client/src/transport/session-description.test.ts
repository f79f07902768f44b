import { describe, expect, it } from "vitest";
import { withoutAddresses, withoutStrayFeedback } from "./session-description.ts";

describe("withoutAddresses", () => {
  it("removes candidates and connection addresses, and keeps every other line", () => {
    const sdp = [
      "v=0",
      "m=audio 9 UDP/TLS/RTP/SAVPF 111",
      "c=IN IP4 203.0.113.7",
      "a=rtcp:61001 IN IP4 203.0.113.7",
      "a=candidate:1 1 udp 1677729535 203.0.113.7 61000 typ srflx raddr 192.0.2.1 rport 5000",
      "a=remote-candidates:1 198.51.100.2 5000",
      "a=end-of-candidates",
      "a=fingerprint:sha-256 03:D6",
      "a=rtcp-mux",
      "m=video 9 UDP/TLS/RTP/SAVPF 96",
      "c=IN IP6 2001:db8::7",
      "a=rtcp-fb:96 nack",
      "",
    ];
    expect(withoutAddresses(sdp.join("\r\n")).split("\r\n")).toEqual([
      "v=0",
      "m=audio 9 UDP/TLS/RTP/SAVPF 111",
      "c=IN IP4 0.0.0.0",
      "a=fingerprint:sha-256 03:D6",
      "a=rtcp-mux",
      "m=video 9 UDP/TLS/RTP/SAVPF 96",
      "c=IN IP4 0.0.0.0",
      "a=rtcp-fb:96 nack",
      "",
    ]);
  });

  it.each(["\n", "\r", "\r\n \t"])("finds addresses in any case after %j", (separator) => {
    const sdp = ["v=0", "A=Candidate:1 1 udp 1 203.0.113.7 9 typ host", "C=IN IP4 203.0.113.7"];
    expect(withoutAddresses(sdp.join(separator))).toBe("v=0\r\nc=IN IP4 0.0.0.0");
  });
});

it("removes feedback lines only for codecs that a description lacks", () => {
  const kept = ["a=rtcp-fb:120 nack pli", "a=rtcp-fb:* nack", "a=rtpmap:120 VP8/90000", ""];
  const sdp = ["a=rtcp-fb:12 nack", "a=rtcp-fb:121 ccm fir", ...kept].join("\r\n");
  expect(withoutStrayFeedback(sdp)).toBe(kept.join("\r\n"));
});
