/**
 * Times steps in thread CPU time, so that other processes cannot make an input look slow. Garbage
 * collection still can, so callers measure more than once.
 */
export function stepClockUs(): number {
  const { user, system } = process.threadCpuUsage();
  return user + system;
}
