package import Dispatch
import Foundation

/// Calls `handler` for a signal, in place of the default action, for as long as the returned source is kept.
package func onSignal(_ number: Int32, _ handler: @escaping @Sendable () -> Void) -> any DispatchSourceSignal
{
    // A dispatch source gets a signal even if it is ignored.
    signal(number, SIG_IGN)
    let source = DispatchSource.makeSignalSource(signal: number, queue: .global())
    source.setEventHandler(handler: handler)
    source.resume()
    return source
}
