//! Makes 100,000 round trips of 16 bytes between two nodes.

use madsim::net::{TcpListener, TcpStream};
use madsim::runtime::Runtime;
use std::{io, net::SocketAddr};
use tokio::io::{AsyncReadExt, AsyncWriteExt};

const TRIPS: u32 = 100_000;
const PORT: u16 = 7000;
const BYTES: usize = 16;

pub fn run(runtime: &Runtime) -> io::Result<u32> {
    let address = SocketAddr::from(([10, 0, 0, 1], PORT));
    let server = runtime.create_node().ip(address.ip()).build();
    let client = runtime.create_node().ip([10, 0, 0, 2].into()).build();
    runtime.block_on(async move {
        let listener = server.spawn(TcpListener::bind(address)).await??;
        server.spawn(serve(listener));
        client.spawn(send_repeatedly(address)).await?
    })
}

async fn send_repeatedly(server: SocketAddr) -> io::Result<u32> {
    let mut stream = TcpStream::connect(server).await?;
    let mut reply = [0; BYTES];
    for trip in 0..TRIPS {
        let message = [trip as u8; BYTES];
        stream.write_all(&message).await?;
        stream.flush().await?;
        stream.read_exact(&mut reply).await?;
        assert_eq!(reply, message);
    }
    Ok(TRIPS)
}

async fn serve(listener: TcpListener) -> io::Result<()> {
    let (mut stream, _) = listener.accept().await?;
    let mut message = [0; BYTES];
    while stream.read_exact(&mut message).await.is_ok() {
        stream.write_all(&message).await?;
        stream.flush().await?;
    }
    Ok(())
}
