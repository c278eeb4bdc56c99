// Moves the chart's labels apart, so that none covers another.

/**
 * @param {number[]} heights where the labels belong, in ascending order.
 * @param {number} anchor the index of the label that moves only if the others would leave the chart.
 * @param {{top: number, bottom: number, gap: number}} room
 * @returns {number[]} where to draw them.
 */
export function spread(heights, anchor, { top, bottom, gap }) {
  const placed = [...heights];
  const last = placed.length - 1;
  const step = Math.min(gap, (bottom - top) / Math.max(1, last));
  /** @param {number} from */
  const pushDown = (from) => {
    for (let index = from + 1; index <= last; index++) {
      placed[index] = Math.max(placed[index], placed[index - 1] + step);
    }
  };
  /** @param {number} from */
  const pushUp = (from) => {
    for (let index = from - 1; index >= 0; index--) {
      placed[index] = Math.min(placed[index], placed[index + 1] - step);
    }
  };
  if (last >= 0) {
    pushDown(anchor);
    pushUp(anchor);
    placed[last] = Math.min(placed[last], bottom);
    pushUp(last);
    placed[0] = Math.max(placed[0], top);
    pushDown(0);
  }
  return placed;
}
