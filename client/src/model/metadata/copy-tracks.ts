/** Copies the picture and sound of a video into another container. Nothing is encoded again. */
import {
  EncodedAudioPacketSource,
  type EncodedPacket,
  EncodedVideoPacketSource,
  type Input,
  type InputTrack,
  type Output,
} from "mediabunny";

type AddPacket = (packet: EncodedPacket) => Promise<void>;

interface Copy {
  readonly packets: AsyncGenerator<EncodedPacket, void>;
  readonly add: AddPacket;
  next: EncodedPacket;
}

/**
 * False if the picture or sound cannot be copied. A second sound track may be left out, such as an
 * iPhone's spatial audio.
 * @param packetsOf is called in the order of the output's tracks.
 */
export async function copyTracks(
  input: Input,
  output: Output,
  packetsOf: (track: InputTrack) => AsyncGenerator<EncodedPacket, void>,
): Promise<boolean> {
  const tracks = await input.getTracks();
  const added = new Map<InputTrack, AddPacket>();
  for (const track of tracks) {
    const add = await addTrack(output, track);
    if (add !== undefined) added.set(track, add);
  }
  const types = new Set(Array.from(added.keys(), ({ type }) => type));
  if (tracks.some(({ type }) => type !== "subtitle" && !types.has(type))) return false;
  await output.start();
  const copies = new Set<Copy>();
  for (const [track, add] of added) {
    const packets = packetsOf(track);
    const { done, value } = await packets.next();
    if (!done) copies.add({ packets, add, next: value });
  }
  // The earliest packet goes first, so that the result does not depend on the speed of reading.
  while (copies.size > 0) {
    const copy = [...copies].reduce((a, b) => (b.next.timestamp < a.next.timestamp ? b : a));
    await copy.add(copy.next);
    const { done, value } = await copy.packets.next();
    if (done) copies.delete(copy);
    else copy.next = value;
  }
  await output.finalize();
  return true;
}

async function addTrack(output: Output, track: InputTrack): Promise<AddPacket | undefined> {
  const disposition = await track.getDisposition();
  if (track.isVideoTrack()) {
    const [codec, decoderConfig] = [await track.getCodec(), await track.getDecoderConfig()];
    if (!codec || !decoderConfig || !output.format.getSupportedCodecs().includes(codec))
      return undefined;
    const source = new EncodedVideoPacketSource(codec);
    const transformationMatrix = await track.getTransformationMatrix();
    output.addVideoTrack(source, { disposition, transformationMatrix });
    return (packet) => source.add(packet, { decoderConfig });
  }
  if (!track.isAudioTrack()) return undefined;
  const [codec, decoderConfig] = [await track.getCodec(), await track.getDecoderConfig()];
  if (!codec || !decoderConfig || !output.format.getSupportedCodecs().includes(codec))
    return undefined;
  const source = new EncodedAudioPacketSource(codec);
  output.addAudioTrack(source, { disposition });
  return (packet) => source.add(packet, { decoderConfig });
}
