//! One zksync node as far as `GET /health` goes. The real `zksync_health_check` crate produces every response.
//!
//! Usage: `zksync-health PORT`. Each line of standard input is a JSON object that updates components:
//! `{"tree": {"status": "ready", "details": {...}}}`. The end of the input ends the process.
//!
//! Three statuses act on the component's task, and the crate decides what to report: `panic`, `exit`, and `hang`,
//! which registers an on-demand check that never completes.

use std::{collections::HashMap, io, process, sync::Arc, thread};

use axum::{http::StatusCode, routing::get, Json, Router};
use serde_json::Value;
use zksync_health_check::{
    async_trait, AppHealthCheck, CheckHealth, Health, HealthStatus, HealthUpdater, ReactiveHealthCheck,
};

/// An on-demand check that reports its component's last update, or hangs if that update says so.
#[derive(Debug)]
struct Check(ReactiveHealthCheck);

#[async_trait]
impl CheckHealth for Check {
    fn name(&self) -> &'static str {
        self.0.name()
    }

    async fn check_health(&self) -> Health {
        let health = self.0.check_health().await;
        if health.details().is_some_and(|details| details == "hang") {
            std::future::pending::<()>().await;
        }
        health
    }
}

fn update(app: &AppHealthCheck, tasks: &mut HashMap<String, HealthUpdater>, name: String, change: &Value) {
    let task = tasks.remove(&name).unwrap_or_else(|| {
        let (check, task) = ReactiveHealthCheck::new(name.clone().leak());
        // The crate refuses a name twice, so a task that has ended stays ended, as in a real node.
        let _ = app.insert_custom_component(Arc::new(Check(check)));
        task
    });
    let health = match change["status"].as_str() {
        Some("exit") => return,
        Some("panic") => {
            let _ = thread::spawn(move || {
                let _task = task;
                panic!("injected by the lab");
            })
            .join();
            return;
        }
        Some("hang") => Health::from(HealthStatus::Ready).with_details("hang"),
        Some("ready") => HealthStatus::Ready.into(),
        Some("affected") => HealthStatus::Affected.into(),
        Some("not_ready") => HealthStatus::NotReady.into(),
        other => panic!("unknown status {other:?}"),
    };
    task.update(match change.get("details") {
        Some(details) => health.with_details(details),
        None => health,
    });
    tasks.insert(name, task);
}

#[tokio::main(flavor = "current_thread")]
async fn main() -> io::Result<()> {
    let port: u16 = std::env::args().nth(1).and_then(|port| port.parse().ok()).expect("usage: zksync-health PORT");
    let app = Arc::new(AppHealthCheck::default());
    let updated = app.clone();
    thread::spawn(move || {
        let mut tasks = HashMap::new();
        for line in io::stdin().lines().map_while(Result::ok) {
            let changes: HashMap<String, Value> = serde_json::from_str(&line).expect("a JSON object per line");
            for (name, change) in changes {
                update(&updated, &mut tasks, name, &change);
            }
        }
        process::exit(0);
    });
    let health = move || async move {
        let health = app.check_health().await;
        let code = if health.is_healthy() { StatusCode::OK } else { StatusCode::SERVICE_UNAVAILABLE };
        (code, Json(health))
    };
    let listener = tokio::net::TcpListener::bind(("127.0.0.1", port)).await?;
    axum::serve(listener, Router::new().route("/health", get(health))).await
}
