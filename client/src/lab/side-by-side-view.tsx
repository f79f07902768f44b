/** The CRDT benchmark table of the lab (the sync demo). side-by-side.ts has the benchmarks. */
import { useState } from "react";
import { loadAutomerge } from "../runtime/catalog/automerge-wasm.ts";
import { Button } from "../ui/button.tsx";
import { comparisons, type SideBySide } from "./side-by-side.ts";

export function SideBySideView() {
  const [rows, setRows] = useState<readonly SideBySide[]>([]);
  const [isBusy, setBusy] = useState(false);
  const measure = async (): Promise<void> => {
    setBusy(true);
    setRows([]);
    await loadAutomerge();
    for (const compare of comparisons) {
      // Lets the page repaint between benchmarks.
      await new Promise((resolve) => setTimeout(resolve, 50));
      const row = compare();
      setRows((before) => [...before, row]);
    }
    setBusy(false);
  };
  return (
    <section className="stack" aria-label="Side by side">
      <p className="lab-hint">
        Operations are small but must arrive exactly once. States tolerate loss and duplicates but
        grow. Deltas are states that contain only what changed. All three must give the same result.
      </p>
      {rows.length > 0 && (
        <div className="lab-vectors">
          <table>
            <thead>
              <tr>
                <th scope="col">sent as</th>
                <th scope="col">bytes per change</th>
                <th scope="col">total ms</th>
              </tr>
            </thead>
            {rows.map(({ what, ways, isEqual }) => (
              <tbody key={what}>
                <tr>
                  <th scope="rowgroup" colSpan={3} className="lab-what">
                    {what}
                    {!isEqual && ": not equal, which is a bug"}
                  </th>
                </tr>
                {ways.map(({ name, bytesEach, ms }) => (
                  <tr key={name}>
                    <th scope="row">{name}</th>
                    <td>{bytesEach.toFixed(bytesEach < 100 ? 1 : 0)}</td>
                    <td>{ms.toFixed(1)}</td>
                  </tr>
                ))}
              </tbody>
            ))}
          </table>
        </div>
      )}
      <div className="button-row">
        <Button size="small" isBusy={isBusy} onPress={() => void measure()}>
          Run benchmark
        </Button>
      </div>
    </section>
  );
}
