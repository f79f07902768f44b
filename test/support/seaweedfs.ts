/** SeaweedFS as an S3 server with one bucket: on loopback, with telemetry off and temporary data. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { freePort } from "./free-port.ts";
import { findProgram, isListening, LocalServer } from "./local-server.ts";

export async function startSeaweedfs() {
  const folder = mkdtempSync(join(tmpdir(), "skein-s3-"));
  const [accessKey, secretKey] = ["relay", "secret"];
  const identity = {
    name: "relay",
    credentials: [{ accessKey, secretKey }],
    actions: ["Read", "Write", "List"],
  };
  writeFileSync(join(folder, "s3.json"), JSON.stringify({ identities: [identity] }));
  const ports = {
    master: await freePort(),
    volume: await freePort(),
    filer: await freePort(),
    s3: await freePort(),
  };
  const args = [
    ...["-logtostderr", "server", `-dir=${folder}`, "-ip=127.0.0.1", "-ip.bind=127.0.0.1"],
    ...["-master.telemetry=false", "-master.peers=none", "-master.volumeSizeLimitMB=16"],
    ...["-volume.max=32", "-volume.minFreeSpace=1MiB", `-filer.localSocket=${folder}/filer.sock`],
    ...[
      "-s3",
      `-s3.config=${folder}/s3.json`,
      "-s3.port.iceberg=0",
      `-s3.localSocket=${folder}/s3.sock`,
    ],
  ];
  const leftovers = [folder];
  for (const [part, port] of Object.entries(ports)) {
    const grpcPort = await freePort();
    leftovers.push(`/tmp/seaweedfs-${part}-grpc-${grpcPort}.sock`);
    args.push(`-${part}.port=${port}`, `-${part}.port.grpc=${grpcPort}`);
  }
  // A folder under /buckets is a bucket, and the upload succeeds once a volume is ready.
  const createBucket = () =>
    fetch(`http://127.0.0.1:${ports.filer}/buckets/files/ready`, { method: "PUT", body: "ready" });
  const server = new LocalServer({
    command: findProgram("weed") ?? "weed",
    args,
    isReady: async () => (await isListening(ports.s3)) && (await createBucket()).ok,
    readyWithinMs: 50_000,
  });
  await server.start();
  return {
    settings: {
      SKEIN_S3_ENDPOINT: `http://127.0.0.1:${ports.s3}`,
      SKEIN_S3_BUCKET: "files",
      SKEIN_S3_ACCESS_KEY_ID: accessKey,
      SKEIN_S3_SECRET_ACCESS_KEY: secretKey,
    },
    async dispose() {
      await server.stop("SIGKILL");
      for (const path of leftovers) rmSync(path, { recursive: true, force: true });
    },
  };
}
