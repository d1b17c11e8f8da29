import Basics
import EmbeddedPython
import FaultsAndProbes
import Foundation
import JobWatching
import Provisioning
import StrictYAML
import Surveys

/// Finds the web sites behind the ports of a lab, and drafts a probe for each with the status that it gives now.
struct SiteProbes {
    /// A line of `sites.py`.
    private struct Site: Decodable {
        /// Nil if the server's settings declare the site, but no page of it was found.
        let scheme: String?
        let name: String
        let path: String
    }

    /// The sites whose probe gets a page, and for each other site the reason to doubt that it works.
    private var reached: Set<String> = [], doubts: [String: String] = [:]
    private var names: Set<String> = []

    /// The sites that no probe shows to work, on any port.
    var gaps: [String] {
        doubts.filter { !reached.contains($0.key) }.sorted(by: <).map { site, why in
            "no probe shows that \(site) works, since \(why); next: add a probe that reaches its app"
        }
    }

    /// The probes for the sites behind a port; if the port answers without a site name, its own probe comes first.
    mutating func probes(of port: LabSurvey.Item, in lab: LabAccess) async -> [(
        name: String, yaml: String
    )] {
        let isLocal = port.about["reach"] == "local"
        let host = isLocal ? "localhost" : port.place
        let sites = await sites(behind: port, at: host, in: lab)
        var probes: [(name: String, yaml: String)] = []
        for site in sites {
            let path = site.path == "/" ? "" : site.path
            let name = site.name == host ? "port \(port.name)\(path) on \(port.place)" : site.name + path
            // Also try from the machine itself: an access rule may allow only production's network and localhost.
            let ways: [(host: String, machine: String?)] =
                (isLocal ? [] : [(host, nil)]) + [("localhost", port.place)]
            guard let best = await bestAnswer(of: site, port: port.name, by: ways, in: lab) else {
                if site.name != host {
                    doubts[name] =
                        doubts[name] ?? "it gives no page in the lab, as when it has no certificate there"
                }
                continue
            }
            if best.status < 300 {
                reached.insert(name)
            } else if best.status >= 500 {
                doubts[name] = "it answers \(best.status)"
                continue
            } else if site.name != host || !path.isEmpty || sites.count == 1 && best.status != 404 {
                doubts[name] = "a proxy can give its answer \(best.status) without the app"
            }
            probes.append(
                (
                    names.insert(name).inserted ? name : "\(name) at port \(port.name) on \(port.place)",
                    best.probe
                ))
        }
        return probes
    }

    private func sites(behind port: LabSurvey.Item, at host: String, in lab: LabAccess) async -> [Site] {
        let unit = String(port.about["unit", default: ""].prefix { !"@.".contains($0) })
        let program = Python.Components.sites
        let words = [
            "python3", "-IS", "-c", program, host, port.name, port.about["program", default: ""], unit,
        ]
        let lines = try? await lab.lines(
            of: LabCommand(words.map(\.asShellWord).joined(separator: " "), on: port.place))
        return (lines ?? []).compactMap { try? JSONDecoder().decode(Site.self, from: Data($0.utf8)) }
    }

    /// The probe as the component `http`; nil if a plain request gets another status, as with a redirect or a private CA.
    private func component(for url: String, giving status: Int, on machine: String?, in lab: LabAccess) async
        -> String?
    {
        let request = LabCommand("curl -sS -m 5 -o /dev/null -w %{http_code} \(url.asShellWord)", on: machine)
        guard (try? await lab.output(of: request)) == "\(status)" else { return nil }
        let client = machine.map { "on: \($0), " } ?? ""
        return "{use: http, \(client)url: \(YAMLText.quoted(url)), status: \(status)}"
    }

    /// The status and probe of the first way that gets a page (status below 300), or else of the first that gets any answer.
    private func bestAnswer(
        of site: Site, port: String, by ways: [(host: String, machine: String?)], in lab: LabAccess
    ) async -> (status: Int, probe: String)? {
        guard let scheme = site.scheme else { return nil }
        var first: (status: Int, probe: String)?
        for (host, machine) in ways {
            let route = site.name == host ? "" : "--connect-to \(site.name)::\(host): "
            // If a redirect leads out of the lab, following it fails, so try again and take the redirect as the answer.
            for options in ["-ksSL", "-ksS"] {
                let curl =
                    "curl \(options) -m 10 -o /dev/null -w %{http_code} \(route)\(scheme)://\(site.name):\(port)\(site.path)"
                guard
                    let status = (try? await lab.output(of: LabCommand(curl, on: machine))).flatMap({
                        Int($0)
                    })
                else { continue }
                let script = #"status=$(\#(curl)); echo "status $status"; test "$status" = \#(status)"#
                let url = "\(scheme)://\(host):\(port)\(site.path)"
                let component =
                    route.isEmpty ? await component(for: url, giving: status, on: machine, in: lab) : nil
                let probe = component ?? LabCommand(script, on: machine).yaml
                guard status >= 300 else { return (status, probe) }
                first = first ?? (status, probe)
                break
            }
        }
        return first
    }
}
