import Boundary
import Foundation
import StrictYAML
import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import Provisioning

/// A healthy volume of the claim shop/data with two replicas, as the API server describes it.
private let objects = """
    {"volumes": [{"metadata": {"name": "pvc-1"}, "spec": {"numberOfReplicas": 2, "dataEngine": "v1"},
                  "status": {"state": "attached", "robustness": "healthy"}}],
     "engines": [{"metadata": {"name": "pvc-1-e-1"}, "spec": {"volumeName": "pvc-1", "nodeID": "", "active": false},
                  "status": {"replicaModeMap": null}},
                 {"metadata": {"name": "pvc-1-e-0"}, "spec": {"volumeName": "pvc-1", "nodeID": "pi1", "active": true},
                  "status": {"currentState": "running", "replicaModeMap": {"r-a": "RW", "r-b": "RW"}}}],
     "replicas": [{"metadata": {"name": "r-b"}, "status": {"currentState": "running", "storageIP": "10.42.2.4", "port": 10010},
                   "spec": {"volumeName": "pvc-1", "nodeID": "pi2", "diskPath": "/mnt/ssd", "dataDirectoryName": "pvc-1-b", "failedAt": "",
                            "healthyAt": "2026-12-26T13:05:11Z", "lastFailedAt": "2026-12-26T13:04:46Z"}},
                  {"metadata": {"name": "r-a"}, "status": {"currentState": "running", "storageIP": "10.42.1.5", "port": 10000},
                   "spec": {"volumeName": "pvc-1", "nodeID": "pi1", "diskPath": "/var/lib/longhorn/", "dataDirectoryName": "pvc-1-a"}}],
     "persistentVolumes": [
        {"spec": {"claimRef": {"namespace": "shop", "name": "data"}, "csi": {"driver": "driver.longhorn.io", "volumeHandle": "pvc-0"}},
         "status": {"phase": "Released"}},
        {"spec": {"claimRef": {"namespace": "shop", "name": "logs"}}, "status": {"phase": "Bound"}},
        {"spec": {"claimRef": {"namespace": "shop", "name": "data"}, "csi": {"driver": "driver.longhorn.io", "volumeHandle": "pvc-1"}},
         "status": {"phase": "Bound"}}]}
    """

/// The objects, with the first occurrence of a text replaced.
private func state(replacing old: String = "{", with new: String = "{") throws -> LonghornState {
    struct Lists: Decodable {
        let volumes: [Longhorn.Volume]
        let engines: [Longhorn.Engine]
        let replicas: [Longhorn.Replica]
        let persistentVolumes: [Longhorn.PersistentVolume]
    }
    try #require(objects.contains(old))
    let lists = try JSONDecoder().decode(
        Lists.self, from: Data(objects.replacing(old, with: new, maxReplacements: 1).utf8))
    return LonghornState(
        volumes: lists.volumes, engines: lists.engines, replicas: lists.replicas,
        persistentVolumes: lists.persistentVolumes)
}

private func probe(keys: String = "") throws -> VolumesHealthy {
    let profile = try ProfileFixture().load(
        replacing: #"http, url: "http://web/""#, with: "longhorn.volumes-healthy\(keys)")
    return try #require(profile.health.probes.first?.probe as? VolumesHealthy)
}

/// What `longhorn.volumes-healthy` with these keys sees in the objects.
private func health(of state: LonghornState, keys: String = "") throws -> String {
    try probe(keys: keys).judge(state)
}

struct VolumeStateTests {
    @Test func aHealthyVolumeIsNamedByItsClaim() throws {
        #expect(try health(of: state()) == "healthy: shop/data with 2 replicas")
        #expect(try health(of: state(), keys: ", volumes: pvc-1") == "healthy: pvc-1 with 2 replicas")
    }

    @Test func objectsFromBeforeThePowerWasCutAreNotHealthy() async throws {
        func health(_ names: [String: Set<String>]) async throws -> String {
            try await probe().check(state()) { asked in
                RunningInstances(names: names.filter { asked.contains($0.key) })
            }
        }
        #expect(
            try await health(["pi1": ["pvc-1-e-0", "r-a"], "pi2": ["r-b"]])
                == "healthy: shop/data with 2 replicas")
        let error = await #expect(throws: NotYet.self) { try await health(["pi1": ["r-a", "r-b"]]) }
        #expect(
            error?.description
                == "Longhorn's objects say healthy, but these have no process: pvc-1-e-0 on pi1, r-b on pi2")
    }

    @Test func onlyAnEnginesOrAReplicasOwnProcessCounts() async throws {
        let volume = "pvc-\(UUID().uuidString)"
        let script = """
            start() { sh -c 'read -r _' longhorn "$@" <&3 & }
            exec 3< <(sleep 60); holder=$!
            start --engine-instance-name $0-e-0 controller $0 --frontend tgt-blockdev
            start --volume-name $0 replica /host/mnt/longhorn/replicas/$0-25a77720 --replica-instance-name $0-r-b983f1d5
            start --url 10.42.1.5:10010 --engine-instance-name $0-e-1 info
            until [ "$("$@" | grep -c $0)" = 3 ]; do sleep 0.1; done
            "$@"; kill $holder
            """
        let listed = try await HostCommand.run(
            ["bash", "-c", script, volume] + RunningInstances.listing, deadline: .seconds(30))
        #expect(
            RunningInstances.names(in: listed.text).sorted().filter { $0.hasPrefix(volume) }
                == ["\(volume)-e-0", "\(volume)-r-b983f1d5"])
    }

    @Test func theTimeUntilTheDamageIsFoundIsSaid() throws {
        let damage = try InjectedDamage(
            volume: "pvc-1", node: "pi2", address: state().replicas[0].address, block: "",
            time: Date("2026-12-26T13:18:13Z", strategy: .iso8601))
        func seen(_ engine: String, _ address: String, first: String, last: String) throws -> String {
            let event = """
                {"involvedObject": {"kind": "Engine", "name": "\(engine)"}, "type": "Warning", "reason": "Faulted",
                 "message": "Detected corrupted replica tcp://\(address)", "eventTime": null,
                 "firstTimestamp": "2026-12-26T\(first)Z", "lastTimestamp": "2026-12-26T\(last)Z"}
                """
            return try DamageDetected.judge(
                [JSONDecoder().decode(Longhorn.Event.self, from: Data(event.utf8))], of: damage)
        }
        let words = "reads could be wrong for 52 s, until Longhorn found the damage on pi2"
        #expect(try seen("pvc-1-e-0", "10.42.2.4:10010", first: "13:19:05", last: "13:20:05") == words)
        #expect(try seen("pvc-1-e-0", "10.42.2.4:10010", first: "12:00:05", last: "13:19:05") == words)
        for (engine, address, time) in [
            ("pvc-1-e-0", "10.42.2.4:10010", "12:00:05"), ("pvc-1-e-0", "10.42.1.5:10000", "13:19:05"),
            ("pvc-2-e-0", "10.42.2.4:10010", "13:19:05"),
        ] {
            #expect(throws: NotYet.self) { try seen(engine, address, first: time, last: time) }
        }
    }

    @Test func aFailedReplicaThatWasReplacedDoesNotCount() throws {
        let failed = """
            "replicas": [{"metadata": {"name": "r-c"},
              "spec": {"volumeName": "pvc-1", "nodeID": "pi3", "diskPath": "/d", "dataDirectoryName": "c", "failedAt": "then"}},
            """
        let state = try state(replacing: #""replicas": ["#, with: failed)
        #expect(try health(of: state) == "healthy: shop/data with 2 replicas")
        #expect(try state.folders(of: "pvc-1").map(\.node) == ["pi1", "pi2", "pi3"])
        #expect(try state.servingFolders(of: "pvc-1").map(\.node) == ["pi1", "pi2"])
    }

    @Test(arguments: [
        (#""r-b": "RW""#, #""r-b": "WO""#, "r-b on pi2 is being rebuilt"),
        (#""r-b": "RW""#, #""r-b": "ERR""#, "r-b on pi2 is in mode ERR"),
        (#", "r-b": "RW""#, "", "r-b on pi2 is unknown to the engine"),
        (#""failedAt": """#, #""failedAt": "noon""#, "r-b on pi2 failed at noon"),
        (#""running", "storageIP""#, #""stopped", "storageIP""#, "r-b on pi2 is stopped"),
        (#""name": "r-b""#, #""name": "r-b", "deletionTimestamp": "noon""#, "r-b on pi2 is being deleted"),
        (#""pi2""#, #""""#, "r-b has no node"),
    ])
    func theVolumesOwnStatusIsNotEnough(old: String, new: String, reason: String) throws {
        let error = #expect(throws: NotYet.self) { try health(of: state(replacing: old, with: new)) }
        #expect(error?.description == "shop/data is attached and healthy, with 1 of 2 replicas (\(reason))")
    }

    @Test(arguments: [
        (#""healthy""#, #""degraded""#, "", "shop/data is attached and degraded, with 2 of 2 replicas"),
        (#""attached""#, #""detaching""#, "", "shop/data is detaching and healthy, with 2 of 2 replicas"),
        (#""status""#, #""other""#, "", "shop/data is new and unknown, with 2 of 2 replicas"),
        (
            #""name": "pvc-1""#, #""name": "pvc-1", "deletionTimestamp": "noon""#, "",
            "shop/data is being deleted"
        ),
        (#"Handle": "pvc-1""#, #"Handle": "pvc-2""#, "", "shop/data has no Volume object"),
        ("{", "{", ", replicas: 3", "shop/data is attached and healthy, with 2 of 3 replicas"),
        (
            "{", "{", ", volumes: shop/date",
            "shop/date is not bound to a Longhorn volume (did you mean shop/data?)"
        ),
    ])
    func whatIsWrongIsNamed(old: String, new: String, keys: String, message: String) throws {
        let error = #expect(throws: NotYet.self) {
            try health(of: state(replacing: old, with: new), keys: keys)
        }
        #expect(error?.description == message)
    }

    @Test func noVolumeAtAllIsNotHealthy() {
        let empty = LonghornState(volumes: [], engines: [], replicas: [], persistentVolumes: [])
        let error = #expect(throws: NotYet.self) { try health(of: empty) }
        #expect(error?.description == "there is no volume in longhorn-system")
    }

    @Test func foldersComeFromTheReplicaObjects() throws {
        #expect(
            try state().folders(of: "shop/data").map(\.description) == [
                "pi1:/var/lib/longhorn/replicas/pvc-1-a", "pi2:/mnt/ssd/replicas/pvc-1-b",
            ])
        let error = #expect(throws: NotYet.self) {
            try state(replacing: #""v1""#, with: #""v2""#).folders(of: "shop/data")
        }
        #expect(error?.description.contains("does not use the v1 data engine") == true)
    }

    @Test func onlyAUsersReadySnapshotsAreCompared() throws {
        func snapshot(_ name: String, of volume: String = "v", day: Int = 9, _ flags: String) -> String {
            """
            {"metadata": {"name": "\(name)"}, "spec": {"volume": "\(volume)"},
             "status": {"creationTime": "2025-01-0\(day)T04:00:00Z", \(flags)}}
            """
        }
        let ready = #""userCreated": true, "readyToUse": true"#
        let list = [
            snapshot("newer", day: 2, ready), snapshot("older", day: 1, ready),
            snapshot("foreign", of: "w", ready),
            snapshot("removed", ready + #", "markRemoved": true"#),
            snapshot("begun", #""userCreated": true"#),
            snapshot("system", #""userCreated": false, "readyToUse": true"#),
        ]
        let snapshots = try JSONDecoder().decode(
            [Longhorn.Snapshot].self, from: Data("[\(list.joined(separator: ","))]".utf8))
        #expect(try snapshots.comparable(of: "v") == ["older", "newer"])
        #expect(throws: NotYet.self) { try snapshots.comparable(of: "x") }
    }

    @Test(arguments: [
        (
            "longhorn.corrupt-replica, volume: a/b/c",
            "volume: expected NAMESPACE/CLAIM or the name of a Longhorn volume, found `a/b/c`"
        ),
        ("longhorn.corrupt-replica, volume: a, on: dc", "on: unknown machine `dc`; did you mean `db`?"),
        (
            "unit.kill, target: db, unit: 'pg*'",
            "unit: expected the name of one unit, such as nginx.service, found `pg*`"
        ),
        (
            "container.kill, target: db, container: a, pod: web",
            "pod: expected NAMESPACE/POD, such as shop/web-*, found `web`"
        ),
    ])
    func aMistakeInAnActionIsToldByLine(action: String, message: String) throws {
        let error = #expect(throws: YAMLError.self) {
            try ProfileFixture().load(replacing: "machine.power-cut, target: db", with: action)
        }
        #expect(error?.description == "profile.yml:16: drills.NodeKill.cases.inject." + message)
    }
}
