/** Explains a failed connection. Browsers hide WebSocket errors' causes, so it asks the relay. */
import { useEffect, useState } from "react";
import type { ConnectionProblem } from "@skein/shared/protocol/relay-reports.ts";
import { t } from "../../language/t.ts";
import type { Network } from "../../engine/api/sync.ts";
import { useSpace } from "../common/app-context.ts";
import { FormError } from "../../ui/form.tsx";

export function RelayProblem({ network }: { readonly network: Network }) {
  const space = useSpace();
  const [problem, setProblem] = useState<ConnectionProblem>();
  const retryAtMs = network.kind === "waiting" ? network.retryAtMs : undefined;
  useEffect(() => {
    if (retryAtMs === undefined) return;
    space
      .relay()
      .then((relay) => relay.diagnose())
      .then(setProblem, () => {});
  }, [space, retryAtMs]);
  if (problem === undefined) return null;
  return <FormError>{explanation(problem)}</FormError>;
}

function explanation(problem: ConnectionProblem): string {
  switch (problem) {
    case "upgrade":
      return t(
        "A proxy in front of the relay drops the WebSocket Upgrade header (HTTP 426). The operator must forward the Upgrade and Connection headers.",
      );
    case "host":
      return t(
        "The relay does not recognise this address (HTTP 403). The operator must add it to SKEIN_ORIGIN, and any proxy must forward the Host header.",
      );
    case "origin":
      return t(
        "The relay refuses pages from the origin {origin} (HTTP 403). The operator must add it to SKEIN_ORIGIN.",
        { origin: location.origin },
      );
  }
}
