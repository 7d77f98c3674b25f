// Lets a figure fill the screen. An iPhone has no Fullscreen API for elements, so there a popover fills the window.

/** A figure is enlarged as far as it keeps this size before scaling. */
const LANDSCAPE = { width: 768, height: 480 };
const PORTRAIT = { width: 440, height: 640 };
/** A lower screen shrinks the figure. */
const LEAST_HEIGHT = 400;

export class FullScreen {
  constructor(private readonly frame: HTMLElement, private readonly onResize: () => void) {
    frame.addEventListener("fullscreenchange", () => this.set(frame.matches(":fullscreen")));
  }

  get isOn(): boolean {
    return this.frame.classList.contains("full");
  }

  /** A page can forbid full screen for a frame, and a popover does not grow beyond that frame. */
  get isAvailable(): boolean {
    return document.fullscreenEnabled || (window.self === window.top && "showPopover" in this.frame);
  }

  async toggle(): Promise<void> {
    if (this.isOn) return this.exit();
    try {
      await this.frame.requestFullscreen();
    } catch {
      this.frame.popover = "manual";
      this.frame.showPopover();
      this.set(true);
    }
  }

  exit(): void {
    if (!this.isOn) return;
    if (document.fullscreenElement) void document.exitFullscreen();
    else this.set(false);
  }

  private set(isOn: boolean): void {
    this.frame.classList.toggle("full", isOn);
    if (isOn) {
      addEventListener("resize", this.scale);
    } else {
      removeEventListener("resize", this.scale);
      this.frame.popover = null;
    }
    this.scale();
    this.frame.focus({ preventScroll: true });
  }

  private readonly scale = (): void => {
    const { frame } = this;
    frame.style.zoom = "";
    if (this.isOn) {
      const { clientWidth: width, clientHeight: height } = frame;
      const least = width > height ? LANDSCAPE : PORTRAIT;
      const enlarged = Math.max(1, Math.min(width / least.width, height / least.height));
      frame.style.zoom = String(Math.min(enlarged, height / LEAST_HEIGHT));
    }
    this.onResize();
  };
}
