import Boundary
import Testing

@Suite struct DurationWordsTests {
    @Test(arguments: [
        (Duration.zero, "0 ms"), (.milliseconds(35), "35 ms"), (.microseconds(99_600), "0.1 s"),
        (.milliseconds(700), "0.7 s"), (.seconds(1), "1 s"), (.milliseconds(37_080), "37.1 s"),
        (.milliseconds(59_960), "1 min 00 s"), (.seconds(245), "4 min 05 s"), (.seconds(5400), "1 h 30 min"),
    ])
    func isWritten(_ duration: Duration, _ text: String) {
        #expect(duration.inWords == text)
    }
}
