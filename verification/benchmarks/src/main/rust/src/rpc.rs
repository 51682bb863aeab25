//! Runs five nodes, each of which calls every other node 1,000 times over TCP, with a pause of 100 ms after each call.
//! A request is a number, and its reply is the sum of the connection's requests so far.

use madsim::net::{TcpListener, TcpStream};
use madsim::runtime::Runtime;
use madsim::{task, time};
use std::{io, net::SocketAddr, time::Duration};
use tokio::io::{AsyncReadExt, AsyncWriteExt};

const NODES: u8 = 5;
const CALLS: u32 = 1_000;
const PORT: u16 = 7000;
const PAUSE: Duration = Duration::from_millis(100);

pub fn run(runtime: &Runtime) -> io::Result<u32> {
    let nodes: Vec<_> = (1..=NODES)
        .map(|host| SocketAddr::from(([10, 0, 0, host], PORT)))
        .map(|address| (runtime.create_node().ip(address.ip()).build(), address))
        .collect();
    runtime.block_on(async move {
        for (node, address) in &nodes {
            let listener = node.spawn(TcpListener::bind(*address)).await??;
            node.spawn(serve(listener));
        }
        let mut clients = Vec::new();
        for (caller, own) in &nodes {
            for (_, peer) in nodes.iter().filter(|(_, peer)| peer != own) {
                clients.push(caller.spawn(call_repeatedly(*peer)));
            }
        }
        let mut calls = 0;
        for client in clients {
            calls += client.await??;
        }
        Ok(calls)
    })
}

async fn call_repeatedly(peer: SocketAddr) -> io::Result<u32> {
    let mut stream = TcpStream::connect(peer).await?;
    for request in 1..=u64::from(CALLS) {
        stream.write_u64(request).await?;
        stream.flush().await?;
        assert_eq!(stream.read_u64().await?, request * (request + 1) / 2);
        time::sleep(PAUSE).await;
    }
    Ok(CALLS)
}

async fn serve(listener: TcpListener) -> io::Result<()> {
    loop {
        let (stream, _) = listener.accept().await?;
        task::spawn(answer(stream));
    }
}

async fn answer(mut stream: TcpStream) -> io::Result<()> {
    let mut sum = 0;
    while let Ok(request) = stream.read_u64().await {
        sum += request;
        stream.write_u64(sum).await?;
        stream.flush().await?;
    }
    Ok(())
}
